package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.SecretOverrideMasker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In arguments, | separates words, # stands for the secret and KEY for a password's path. */
@Tag("system")
class SecretsTest {
  private static final String SECRET = "Zq7xT0pS";
  private static final String KEY = "system.config.producer.ssl.key.password";
  private static final String SCENARIO =
      """
      name: small
      duration: 1s
      system:
        protocol: kafka
        nodes: { brokers: 3, controllers: 1, consumers: 1 }
        config: { consumer: { ssl.keystore.password: %s } }
      workload: { clients: 1, rate: 5/s, timeout: 2m }
      fuzz: { duration: 1s }
      """;

  @TempDir Path folder;
  private Shell shell;

  @BeforeEach
  void writeScenario() {
    shell = Shell.in(folder);
    shell.write("small.yaml", SCENARIO.formatted(SECRET));
  }

  private Answer run(String line) {
    return shell.run(
        line.replace("#", SECRET)
            .replace("KEY", KEY)
            .replace("FILE", shell.file("small.yaml").toString())
            .replace("OUT", shell.file("out").toString())
            .split("\\|"));
  }

  private void assertNowhere(Answer answer) throws IOException {
    assertThat(answer.out() + answer.err()).doesNotContain(SECRET);
    try (Stream<Path> files = Files.walk(Files.createDirectories(shell.file("out")))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertThat((file + bytes).contains(SECRET)).as(file.toString()).isFalse();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run|FILE|--no-files|--json|--set=KEY=*#: {",
        "run|FILE|--no-files|--set|system.config.broker={ssl.key.password: #, num.partitions: 2}",
        "run|FILE|--no-files|--set|system.config.producer.bootstrap.servers=me:#@host",
        "show|FILE",
        "show|FILE|--set|KEY=#",
        "compare|FILE|--no-files|--set|KEY=#|--with|disk.sync=5ms KEY=#",
        "compare|FILE|--no-files|--with=disk.sync=5ms KEY=#",
        "sweep|FILE|--no-files|--json|--seeds=1|--vary=KEY=#,2#",
        "sweep|FILE|--no-files|--json|--seeds=1|--vary|KEY=#,2#",
        "sweep|FILE|--out|OUT|--seeds=1|--vary|disk.sync=1ms,2ms|--set|KEY=#|--shard=1/2",
        "fuzz|FILE|--out|OUT|--seeds=2|--jobs=1|--no-canary|--set|KEY=#|--shard=1/2"
      })
  void aCommandNeitherPrintsNorStoresASecret(String line) throws IOException {
    Answer answer = run(line);

    assertThat(answer.code()).as(answer.err()).isZero();
    assertNowhere(answer);
  }

  @Test
  void thePrintedCommandRepeatsTheRunWithoutTheSecret() throws IOException {
    Path arguments = shell.write("arguments", "--set " + KEY + "=" + SECRET);
    Answer answer = run("run|FILE|--out|OUT|@" + arguments);

    assertNowhere(answer);
    Matcher command = Pattern.compile("faultline (run .*=hidden)").matcher(answer.out());
    assertThat(command.find()).as(answer.out()).isTrue();
    List<String> words = new ArrayList<>(List.of(command.group(1).split(" ")));
    words.add("--no-files");
    String fingerprint = answer.out().replaceFirst("(?s).*\\b([0-9a-f]{16})\\b.*", "$1");
    assertThat(shell.run(words.toArray(String[]::new)).out()).contains(fingerprint);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run|FILE|--set|system.config.producer.ssl.key.pasword=#",
        "run|FILE|--set|system.config.prodcer.ssl.key.password=#",
        "run|FILE|--set|sytem.config.producer.ssl.key.password=#",
        "run|FILE|--set|system.config.producer={ssl.key.password: *#}",
        "run|FILE|--set|system.config.producer={ssl.key.password: #, acks: 7}",
        "run|FILE|--set|system.config.producer=ssl.key.password=#",
        "run|FILE|--sett=KEY=#",
        "run|FILE|KEY=#",
        "compare|FILE|--with|KEY=# disk.sync=slow",
        "sweep|FILE|--vary|KEY={#",
        "tolerates|raft|--set|KEY=#"
      })
  void anErrorDoesNotQuoteASecret(String line) throws IOException {
    Answer answer = run(line);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err().lines().filter(text -> !text.contains("warning:"))).hasSize(1);
    assertNowhere(answer);
  }

  @ParameterizedTest
  @ValueSource(strings = {"*#", "a,#", "a, ssl.key.password=#"})
  void aSecretThatYamlMisreadsIsNotQuoted(String written) throws IOException {
    shell.write("small.yaml", SCENARIO.formatted(written.replace("#", SECRET)));

    assertNowhere(run("validate|FILE"));
  }

  @Test
  void aNameThatOnlyResemblesASecretChangesNothing() {
    String written =
        """
        # Shown as it is written.
        system:
          protocol: services
          config:
            services:
              accounts: { endpoints: { resetPassword: { cpu: 1ms } } }
        workload: { clients: 1, rate: 5/s }
        """;
    shell.write("small.yaml", written);

    assertThat(run("show|FILE").out()).isEqualTo(written);
    assertThat(
            new SecretOverrideMasker(Protocols::installed)
                .masked("fuzz.mix={ resetPassword: 100% }"))
        .isEqualTo("fuzz.mix={ resetPassword: 100% }");
  }

  @Test
  void aSettingThatTakesEffectKeepsItsValue() {
    Answer answer =
        run(
            "show|FILE|--set|system.config.producer={transactional.id: my-secret, ssl.key.password: #}");

    assertThat(answer.out()).contains("my-secret").doesNotContain(SECRET);
  }
}
