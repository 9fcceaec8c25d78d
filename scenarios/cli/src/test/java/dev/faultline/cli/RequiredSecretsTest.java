package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.SecretVariables;
import dev.faultline.scenario.file.SecretExtractor;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A secret that a run needs takes effect, but is neither printed nor stored. */
@Tag("system")
class RequiredSecretsTest {
  private static final String SECRET = "Zq7xT0pS";
  private static final String SETTING = "system.config.password=" + SECRET;
  private static final String VARIABLE = "FAULTLINE_SECRET_PASSWORD";

  @TempDir Path folder;
  private Shell shell;
  private Path file;

  /** The probe, which has a bug only with the right password. */
  public static final class Login implements Protocol<Login.Config> {
    public record Config(
        @About("The password.") String password, @About("Its least length.") int passwordLength) {
      public Config {
        if (password.length() < passwordLength) {
          throw new IllegalArgumentException("password must be longer than " + password);
        }
      }
    }

    @Override
    public String name() {
      return "login";
    }

    @Override
    public String about() {
      return "For tests of secrets.";
    }

    @Override
    public Config defaults() {
      return new Config("none", 1);
    }

    @Override
    public List<String> services() {
      return List.of("register");
    }

    @Override
    public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      Behaviour behaviour =
          config.password().equals(SECRET) ? Behaviour.FORGETTING : Behaviour.SOUND;
      return new ProbeProtocol().deploy(new ProbeProtocol.Config(behaviour), nodes, flaw);
    }
  }

  @BeforeEach
  void writeScenario() {
    shell = Shell.in(folder);
    shell.write("classpath/META-INF/services/" + Protocol.class.getName(), Login.class.getName());
    file =
        shell.write(
            "login.yaml",
            """
            duration: 1s
            system: { protocol: login, nodes: 1 }
            workload: { clients: 2, rate: 50/s }
            fuzz: { duration: 1s }
            """);
  }

  private void assertNowhere(Answer answer) throws IOException {
    assertThat(answer.out() + answer.err()).doesNotContain(SECRET);
    try (Stream<Path> files = Files.walk(Files.createDirectories(shell.file("out")))) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        String bytes = Files.readString(each, StandardCharsets.ISO_8859_1);
        assertThat((each + bytes).contains(SECRET)).as(each.toString()).isFalse();
      }
    }
  }

  @Test
  void aRecordingReplaysOnlyIfTheSecretIsGivenAgain() throws IOException {
    Answer answer = shell.probe("run", file, "--set", SETTING, "--verify");

    assertThat(answer.out())
        .startsWith("VIOLATION")
        .contains("verified", "--set 'system.config.password=$" + VARIABLE + "'");
    assertThat(answer.err()).contains(VARIABLE + "; set that environment variable");
    assertNowhere(answer);
    Path run = shell.results("login", 1);
    Answer refused = shell.probe("replay", run);
    assertThat(refused.code()).isEqualTo(64);
    assertThat(refused.err()).contains("environment variable " + VARIABLE).hasLineCount(1);
    assertThat(shell.knowing(Map.of(VARIABLE, SECRET)).probe("replay", run).out())
        .contains("the same run");
    assertThat(shell.probe("replay", run, "--set", SETTING).out()).contains("the same run");
  }

  @Test
  void aCampaignShrinksAndChecksItsFailureWithTheSecret() throws IOException {
    String out = shell.file("out").toString();
    Answer answer =
        shell.probe("fuzz", file, "--set", SETTING, "--seeds=2", "--jobs=1", "--out", out);

    assertThat(answer.code()).as(answer.err()).isEqualTo(1);
    assertThat(answer.out()).contains("minimal.yaml");
    assertThat(answer.out() + answer.err()).doesNotContain("does not load", "second JVM failed");
    assertNowhere(answer);
  }

  @Test
  void variantsHaveTheirOwnSecrets() throws IOException {
    String out = shell.file("out").toString();
    Answer compared = shell.probe("compare", file, "--with", SETTING, "--out", out);
    Answer swept =
        shell.probe(
            "sweep", file, "--vary", SETTING + ",other", "--seeds=1", "--no-files", "--json");

    assertThat(compared.out()).contains("PASS", "VIOLATION");
    assertThat(swept.out()).contains(VARIABLE + "_2", "probe/");
    assertNowhere(compared);
    assertNowhere(swept);
  }

  @Test
  void aSecretThatAProgramPrintsIsHiddenInItsLog() throws IOException {
    ProgramShell store = new ProgramShell(shell);

    Answer answer =
        store.run(
            "run",
            store.out(),
            ".main=" + ProgramShell.PACKAGE + "Misbehaving",
            ".args=[echo]",
            ".env.DB_PASSWORD=" + SECRET);

    assertThat(Shell.read(shell.results("store", 1).resolve("logs/n1.log")))
        .contains("login hidden");
    assertNowhere(answer);
  }

  @Test
  void anErrorDoesNotQuoteTheSecret() throws IOException {
    for (Answer answer :
        List.of(
            shell.probe("show", file, "--set", SETTING, "--set=system.config.passwordLength=20"),
            shell.probe("show", file, "--set", "system.config.password=*" + SECRET),
            shell.probe("show", file, "--set", SETTING + ": x"))) {
      assertThat(answer.code()).isEqualTo(64);
      assertNowhere(answer);
    }
  }

  @Test
  void aNumberAndAValueFromTheFileStay() {
    shell.write("login.yaml", "system: { protocol: login, config: { password: written } }");

    Answer answer = shell.probe("show", file, "--set", "system.config.passwordLength=3");

    assertThat(answer.out()).contains("password: written", "passwordLength: 3");
    assertThat(answer.err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env.DB_PASSWORD | hunter2 | ENV_DB_PASSWORD
          env | { USER: me, API_TOKEN: hunter2 } | ENV_API_TOKEN
          roles.db.properties.ssl.key.password | hunter2 | ROLES_DB_PROPERTIES_SSL_KEY_PASSWORD
          roles.db.redis.settings.requirepass | hunter2 | ROLES_DB_REDIS_SETTINGS_REQUIREPASS
          client.args | [--password, hunter2] | CLIENT_ARGS_1
          args[0] | --password=hunter2 | ARGS_0
          env.URL | jdbc:x://me:hunter2@n1/db | ENV_URL
          files.app.conf | "port=1\\\\npassword = hunter2" | FILES_APP_CONF
          """)
  void aProgramsSecretIsReplacedInItsSettingsAndLogs(String key, String value, String variable) {
    SecretExtractor extractor = new SecretExtractor(Protocols::installed, SecretVariables.NONE);

    assertThat(extractor.extracted("system.config." + key, value))
        .contains("$FAULTLINE_SECRET_" + variable)
        .doesNotContain("hunter2");
    assertThat(extractor.variables().redacted("login hunter2.")).isEqualTo("login hidden.");
  }

  @ParameterizedTest
  @CsvSource({"roles.secrets.main, Vault", "env.USE_PASSWORD, true", "env.TOKEN_URL, http://n1"})
  void otherSettingsOfAProgramStay(String key, String value) {
    SecretExtractor extractor = new SecretExtractor(Protocols::installed, SecretVariables.NONE);

    assertThat(extractor.extracted("system.config." + key, value)).isEqualTo(value);
  }
}
