package dev.faultline.program.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.ProgramRun;
import dev.faultline.program.net.TcpListener.Keepalive;
import dev.faultline.scenario.ScenarioException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresSettingsTest {
  @Test
  void aStatedValueReplacesOursAndStaysText() {
    String text = new PostgresSettings(Map.of("TimeZone", "it's\nfsync = on"), 15).configuration();

    assertThat(text.lines())
        .contains("timezone = 'it''s\\nfsync = on'", "fsync = 'off'")
        .doesNotContain("timezone = 'UTC'");
  }

  @Test
  void keepaliveHasUnitsAndZeroMeansTheDefaultOfLinux() {
    Map<String, String> stated = Map.of("tcp_keepalives_idle", "2min", "tcp_keepalives_count", "0");

    assertThat(new PostgresSettings(stated, 15).keepalive()).isEqualTo(new Keepalive(120, 5, 9));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres: { settings: { fsync: 'on' } }             | postgres.settings.fsync: cannot be changed
          postgres: { settings: { tcp_keepalives_idle: 1h } } | tcp_keepalives_idle: expected a whole number
          postgres: { database: '' }                          | postgres.database: expected a name
          postgres: { scripts: [missing.sql] }                | there is no readable file
          postgres: { binaries: / }                           | postgres.binaries: expected the folder of the programs
          postgres: {}, args: [schema.sql]                    | its SQL files go in postgres.scripts
          """)
  void aRoleThatCannotRunGetsOneLine(String role, String message) {
    assertThatThrownBy(() ->
            ProgramRun.once(
                Object.class, "system.config.roles.database={ nodes: [n1], " + role + " }"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }
}
