package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.scenario.Protocols;
import dev.faultline.simulation.loading.BuiltInProtocol;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;

/** What lets a command start without loading the rest of Faultline. */
class StartupTest {
  private static final int JAVA_8 = 52;

  @TempDir private Path folder;

  @Test
  void everyBuiltInProtocolStatesItsName() {
    assertThat(Protocols.installed().all())
        .isNotEmpty()
        .allSatisfy(protocol ->
            assertThat(protocol.getClass().getAnnotation(BuiltInProtocol.class))
                .as(protocol.name())
                .extracting(BuiltInProtocol::value)
                .isEqualTo(protocol.name()));
  }

  @Test
  void everyCommandIsListedUnderItsOwnName() {
    Faultline faultline = new Faultline(CliEnvironment.ofProcess("1", new Impatience(0), false));

    assertThat(faultline.builtInCommands())
        .isNotEmpty()
        .allSatisfy((name, command) ->
            assertThat(command.get().getClass().getAnnotation(Command.class).name())
                .isEqualTo(name));
  }

  @Test
  void theVersionIsTheSameWithAndWithoutTheParser() {
    Shell shell = Shell.in(folder);

    assertThat(shell.run("--version")).isEqualTo(shell.run("run", "--version"));
  }

  @Test
  void everyUpgradedClassOfPicocliPassesVerification() throws Exception {
    Path copy = folder.resolve("copy.jar");
    ClassFileUpgrader.main(new String[] {copy.toString()});

    try (ZipFile jar = new ZipFile(copy.toFile());
        URLClassLoader loader = new URLClassLoader(new URL[] {copy.toUri().toURL()}, null)) {
      List<String> files = jar.stream().map(ZipEntry::getName).toList();
      assertThat(files).contains("picocli/CommandLine.class");
      for (String file : files) {
        byte[] header = jar.getInputStream(jar.getEntry(file)).readNBytes(8);
        assertThat(ByteBuffer.wrap(header).getInt(4)).isEqualTo(JAVA_8);
        Class.forName(file.replace(".class", "").replace('/', '.'), true, loader);
      }
    }
  }
}
