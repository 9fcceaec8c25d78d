package dev.faultline.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classes are rewritten, and yet all is as an ordinary class loader has it. */
@Tag("system")
class InstrumentingClassLoaderTest {
  private static final String SOURCE =
      """
      package org.lib;
      public class Library {
        public static void call(int which) {
          java.util.function.LongSupplier clock = System::nanoTime;
          throw new IllegalStateException("line 5");
        }
      }
      """;

  private static final String MORE = "package org.lib; public class More {}";

  private static final String MANIFEST =
      """
      Implementation-Title: a library

      Name: org/lib/
      Sealed: true
      """;

  @TempDir private static Path folder;

  @BeforeAll
  static void pack() throws IOException, InterruptedException {
    Path classes = folder.resolve("some classes");
    Guest.compile(classes, Map.of("org/lib/Library.java", SOURCE));
    Files.writeString(classes.resolve("org/lib/words.txt"), "found");
    Path manifest = Files.writeString(folder.resolve("manifest.txt"), MANIFEST);
    Path jar = folder.resolve("library.jar");
    tool("jar", "cfm", jar, manifest, "-C", classes, ".");
    Path keys = folder.resolve("keys");
    String password = "changeit";
    process(
        "keytool",
        "-genkeypair",
        "-keyalg",
        "EC",
        "-alias",
        "us",
        "-dname",
        "CN=us",
        "-keystore",
        keys,
        "-storepass",
        password);
    process("jarsigner", "-keystore", keys, "-storepass", password, jar, "us");
  }

  private static void tool(String name, Object... arguments) {
    String[] words = Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
    int code = ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words);
    assertThat(code).isZero();
  }

  private static void process(String name, Object... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", name).toString());
    Arrays.stream(arguments).map(Object::toString).forEach(command::add);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"some classes", "library.jar"})
  void knowsWhatAnOrdinaryLoaderKnows(String place) throws Exception {
    URL[] places = {folder.resolve(place).toUri().toURL()};
    ClassLoader parent = getClass().getClassLoader();
    try (URLClassLoader plain = new URLClassLoader(places, parent);
        URLClassLoader watching = new InstrumentingClassLoader(places, parent)) {
      Class<?> expected = plain.loadClass("org.lib.Library");
      Class<?> actual = watching.loadClass("org.lib.Library");

      assertThat(actual.getDeclaredMethods())
          .as("it was rewritten")
          .hasSizeGreaterThan(expected.getDeclaredMethods().length);
      assertThat(actual.getProtectionDomain().getCodeSource())
          .isEqualTo(expected.getProtectionDomain().getCodeSource());
      assertThat(actual.getProtectionDomain())
          .isSameAs(watching.loadClass("guest.Guest").getProtectionDomain());
      assertThat(actual.getPackage().isSealed()).isEqualTo(expected.getPackage().isSealed());
      assertThat(actual.getPackage().getImplementationTitle())
          .isEqualTo(expected.getPackage().getImplementationTitle());
      assertThat(actual.getResourceAsStream("words.txt")).hasContent("found");
      assertThatThrownBy(() -> actual.getMethod("call", int.class).invoke(null, 0))
          .rootCause()
          .satisfies(thrown -> assertThat(thrown.getStackTrace()[0].getLineNumber()).isEqualTo(5));
    }
  }

  @Test
  void aSealedPackageStaysSealed() throws Exception {
    Path more = folder.resolve("more");
    Guest.compile(more, Map.of("org/lib/Library.java", SOURCE, "org/lib/More.java", MORE));
    URL[] places = {folder.resolve("library.jar").toUri().toURL(), more.toUri().toURL()};
    try (URLClassLoader watching =
        new InstrumentingClassLoader(places, getClass().getClassLoader())) {
      watching.loadClass("org.lib.Library");

      assertThatThrownBy(() -> watching.loadClass("org.lib.More"))
          .isInstanceOf(SecurityException.class)
          .hasMessageContaining("package org.lib is sealed");
    }
  }

  /** Generated code comes close to the 64 kB that a method may have. */
  @Test
  void whatHasNoRoomForMoreIsLoadedAsItIs() throws IOException {
    Path large = folder.resolve("large");
    String source =
        "package org.lib; public class Library { public static void call(int which) {"
            + "System.nanoTime();".repeat(15_000)
            + "}}";
    Guest.compile(large, Map.of("org/lib/Library.java", source));
    byte[] classFile = Files.readAllBytes(large.resolve("org/lib/Library.class"));

    assertThat(ClassInstrumenter.rewritten(classFile)).isSameAs(classFile);
  }

  /** The JVM has the last word on what it can load. */
  @Test
  void whatIsNewerThanWeKnowIsLoadedAsItIs() throws IOException {
    byte[] classFile = Files.readAllBytes(folder.resolve("some classes/org/lib/Library.class"));
    assertThat(ClassInstrumenter.rewritten(classFile)).isNotEqualTo(classFile);
    classFile[7] = 127; // the version of a Java to come

    assertThat(ClassInstrumenter.rewritten(classFile)).isSameAs(classFile);
  }
}
