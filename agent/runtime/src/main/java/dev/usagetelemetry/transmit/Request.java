package dev.usagetelemetry.transmit;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;

sealed interface Request permits Payload, NoticeRequest {

  /** The header line that asks the endpoint for notices, such as advisories. */
  String FOR_NOTICES = "Usage-Telemetry-Notices: true\r\n";

  byte[] request(Endpoint endpoint);

  /** Returns the message format, whose protocol decides how the response is interpreted. */
  Format format();

  String product();

  boolean asksForNotices();
}
