package dev.usagetelemetry.collector.release;

import dev.usagetelemetry.collector.release.Subjects.Subject;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A version as a line lists it.
 *
 * @param dates of its release and of the end of its support, as far as they are there
 */
record Entry(Subject subject, String version, List<WrittenDate> dates) {

  Entry with(WrittenDate date) {
    return new Entry(subject, version, Stream.concat(dates.stream(), Stream.of(date)).toList());
  }

  /** Without the empty cells that turn out to be of other columns. */
  Entry compact() {
    var written = dates.stream().filter(date -> !(date instanceof WrittenDate.Missing)).toList();
    return written.size() == 1 ? this : new Entry(subject, version, written);
  }

  boolean hasTooManyDates() {
    return dates.stream().skip(2).anyMatch(date -> !(date instanceof WrittenDate.Missing));
  }

  boolean isAmbiguous() {
    return dates.contains(new WrittenDate.Ambiguous());
  }

  /** Its author may have meant the end of support. */
  boolean isLineWithOneDate() {
    return dates.size() == 1 && VersionNumbers.isLine(version);
  }

  Release release() {
    return new Release(ReleasedVersions.plain(version), day(0), day(1));
  }

  private @Nullable LocalDate day(int place) {
    return place < dates.size() && dates.get(place) instanceof WrittenDate.Clear clear
        ? clear.day()
        : null;
  }
}
