package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.schema.Unit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1|1|NONE|1",
        "1000|1999|NONE|1,000 to 1,999",
        "500000|999999|NONE|500,000 to 1 million",
        "-1|-1|NONE|below 0",
        "0|0|BYTES|0 B",
        "500000000000|999999999999|BYTES|500 GB to 1 TB",
        "-1|4|BYTES|below 5 B",
        "10|19|SECONDS|10 s to 20 s",
        "1000|1999|SECONDS|17 min to 33 min",
        "500|999|MILLISECONDS|500 ms to 1 s",
        "0|0|DAYS|less than a day",
        "1|1|DAYS|1 day",
        "2|4|DAYS|2 to 4 days"
      })
  void a_range_has_whole_units(long from, long to, Unit unit, String words) {
    assertThat(Quantity.range(from, to, unit)).isEqualTo(words);
  }
}
