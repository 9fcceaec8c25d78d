package dev.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.ProbeProtocol;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A user's folder, with scenarios of {@link FragileProtocol} and the code for {@code --classpath}.
 */
record Project(Path folder) {
  /** What a command printed, and its exit code. */
  record Output(int code, String out, String err) {
    JsonNode campaign() {
      assertThat(out).as(err).isNotEmpty();
      return JsonMapper.shared().readTree(out).at("/campaigns/0");
    }

    String withoutTimes() {
      return out.replaceAll("\"wallMillis\" ?: \\d+", "");
    }

    void assertOneLine(int expectedCode, String... words) {
      assertThat(err).hasLineCount(1).startsWith("faultline").contains(words);
      assertThat(out).isEmpty();
      assertThat(code).isEqualTo(expectedCode);
    }
  }

  /**
   * Creates a folder {@code classes} with the protocol, and a jar whose manifest adds the probe.
   */
  static Project in(Path folder) throws IOException {
    Project project = new Project(folder);
    project.write(
        "classes/META-INF/services/" + Protocol.class.getName(), FragileProtocol.class.getName());
    project.copy(FragileProtocol.class, "classes");
    project.copy(ProbeProtocol.class, "probe");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "probe/");
    new JarOutputStream(Files.newOutputStream(folder.resolve("libraries.jar")), manifest).close();
    project.write("arrivals.csv", "time\n10ms\n20ms\n150ms\n400ms\n410ms\n700ms\n");
    return project;
  }

  private void copy(Class<?> type, String to) throws IOException {
    for (Class<?> member : type.getNestMembers()) {
      String name = member.getName().replace('.', '/') + ".class";
      Path file = folder.resolve(to).resolve(name);
      Files.createDirectories(file.getParent());
      try (InputStream bytes = type.getResourceAsStream("/" + name)) {
        Files.copy(bytes, file);
      }
    }
  }

  Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  /** Writes a scenario that is named after the mode, and reads its arrivals from a data file. */
  Path scenario(FragileProtocol.Mode mode) throws IOException {
    String word = mode.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return write(
        word + ".yaml",
        """
        duration: 1s
        system: { protocol: fragile, nodes: 1, config: { mode: %s } }
        workload: { service: register, clients: 2, arrivals: { file: arrivals.csv }, mix: { write: 100%% } }
        fuzz: { keep: [system, network, workload], faults: [] }
        """
            .formatted(word));
  }

  /** Returns the bytes of each file in {@code out}, and moves that folder out of the way. */
  Map<String, String> takeResults() throws IOException {
    Path out = folder.resolve("out");
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(out)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(
            out.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    Files.move(out, Files.createTempDirectory(folder, "earlier").resolve("out"));
    return files;
  }
}
