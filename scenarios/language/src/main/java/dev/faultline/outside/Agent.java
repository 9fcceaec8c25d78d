package dev.faultline.outside;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Does for programs on the ordinary class path, such as those of tests, what {@link WatchingLoader}
 * does for others. The JVM starts it: {@code java -javaagent:scenarios.jar}.
 */
@API(status = API.Status.STABLE)
public final class Agent implements ClassFileTransformer {
  private static final ClassLoader OURS = Agent.class.getClassLoader();

  private static final String OPTION = "-javaagent:";

  /** Set in a JVM that has the agent. */
  private static final String PROPERTY = "faultline.agent";

  private final Instrumentation jvm;

  private Agent(Instrumentation jvm) {
    this.jvm = jvm;
  }

  /** Called by the JVM before the program starts. */
  public static void premain(@Nullable String options, Instrumentation jvm) {
    System.setProperty(PROPERTY, "true");
    jvm.addTransformer(new Agent(jvm));
  }

  /** The options by which another JVM has the agent as well; none when this one does without. */
  public static List<String> options() {
    return Boolean.getBoolean(PROPERTY)
        ? ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(Agent::startsUs)
            .map(option -> OPTION + Path.of(jar(option)).toAbsolutePath())
            .toList()
        : List.of();
  }

  private static boolean startsUs(String option) {
    if (!option.startsWith(OPTION)) {
      return false;
    }
    try (JarFile jar = new JarFile(jar(option))) {
      Manifest manifest = jar.getManifest();
      return manifest != null
          && Agent.class.getName().equals(manifest.getMainAttributes().getValue("Premain-Class"));
    } catch (IOException e) {
      return false;
    }
  }

  /** The option may go on with those of the agent itself. */
  private static String jar(String option) {
    return option.substring(OPTION.length()).replaceFirst("=.*", "");
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String className,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain origin,
      byte[] classFile) {
    if (!seesUs(loader) || className == null || isOurs(className)) {
      return null;
    }
    byte[] rewritten = Rewriter.rewritten(classFile);
    if (rewritten == classFile) {
      return null;
    }
    if (module.isNamed()) {
      Set<Module> read = Set.of(Agent.class.getModule());
      jvm.redefineModule(module, read, Map.of(), Map.of(), Set.of(), Map.of());
    }
    return rewritten;
  }

  /**
   * Classes of the JDK and of programs beside this one do not; other loaders rewrite by themselves.
   */
  private static boolean seesUs(@Nullable ClassLoader loader) {
    ClassLoader each = loader;
    while (each != null && each != OURS) {
      each = each.getParent();
    }
    return each != null && !(loader instanceof WatchingLoader);
  }

  private static boolean isOurs(String className) {
    return className.startsWith("dev/faultline/") || className.startsWith("org/objectweb/asm/");
  }
}
