package dev.faultline.program.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;

@Tag("system")
class ClassLoaderRewriterTest {

  /** Linking its lambda makes the JVM load the enclosing class. */
  public static final class Plugin implements Supplier<String> {
    @Override
    public String get() {
      return Optional.of(this).map(self -> self.getClass().getNestHost().getName()).orElseThrow();
    }
  }

  @GuestTest
  void aLoaderSeesTheNodesFilesWhileALambdaIsLinked() throws Exception {
    Path root = Path.of("/plugins");
    for (Class<?> type : List.of(ClassLoaderRewriterTest.class, Plugin.class)) {
      String name = type.getName().replace('.', '/') + ".class";
      Files.createDirectories(root.resolve(type.getPackageName().replace('.', '/')));
      try (InputStream in = Objects.requireNonNull(type.getResourceAsStream("/" + name))) {
        Files.copy(in, root.resolve(name));
      }
    }
    try (URLClassLoader own = new URLClassLoader(new URL[] {root.toUri().toURL()}, null)) {
      Supplier<?> plugin =
          (Supplier<?>) own.loadClass(Plugin.class.getName()).getConstructor().newInstance();
      assertThat(plugin.get()).isEqualTo(ClassLoaderRewriterTest.class.getName());
    }
  }
}
