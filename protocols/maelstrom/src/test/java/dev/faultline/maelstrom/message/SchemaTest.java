package dev.faultline.maelstrom.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaTest {
  private static final Schema MESSAGES =
      Schema.mapOf(Schema.listOf(Schema.tuple(Schema.INTEGER, Schema.ANY)));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a":[[1,null]],"b":[]} |
          {"a":null}              |
          null                    | msgs must be an object
          {"a":{}}                | msgs.a must be an array
          {"a":[[1,2],[1]]}       | msgs.a[1] must be an array of 2 values
          {"a":[[1.0,2]]}         | msgs.a[0][0] must be an integer
          """)
  void namesTheFirstValueThatMaelstromRejects(String json, @Nullable String problem) {
    assertThat(MESSAGES.problem("msgs", Json.parse(json))).isEqualTo(Optional.ofNullable(problem));
  }
}
