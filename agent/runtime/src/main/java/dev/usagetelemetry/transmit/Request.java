package dev.usagetelemetry.transmit;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;

/** What an {@link Exchange} sends. */
sealed interface Request permits Payload, NoticeRequest {

  /** The header field that asks for notices, with its line end. */
  String FOR_NOTICES = "Usage-Telemetry-Notices: true\r\n";

  /** The HTTP/1.1 request. */
  byte[] request(Endpoint endpoint);

  /** The protocol whose rules apply to the answer. */
  Format format();

  /** The id of the profile. */
  String product();

  boolean asksForNotices();
}
