package dev.faultline.outside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM that is started with the agent notices what programs on its class path do. */
@Tag("system")
class AgentTest {
  private static final String LIBRARY =
      """
      package org.lib;
      public class Library {
        public static void call(int which) {
          System.nanoTime();
        }
      }
      """;

  @TempDir private Path folder;

  @Test
  void findsWhatALibraryOnTheClassPathDoes() throws IOException, InterruptedException {
    Guest.compile(folder, Map.of("org/lib/Library.java", LIBRARY));
    Path scenario = Files.writeString(folder.resolve("guest.yaml"), Guest.scenario(0));
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-javaagent:" + agent(),
                "-cp",
                folder + File.pathSeparator + System.getProperty("java.class.path"),
                "dev.faultline.cli.Main",
                "run",
                scenario.toString(),
                "--no-files",
                "--verify")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output).contains("n1 reads the real clock: org.lib.Library.call (Library.java:4)");
    assertThat(process.waitFor()).isEqualTo(1);
  }

  /** As that of our jar begins; the classes are on the class path. */
  private Path agent() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
    Path jar = folder.resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }
}
