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
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that detects nondeterministic calls in classes on the ordinary class path, such as
 * in tests. Start it with {@code java -javaagent:scenarios.jar}.
 */
public final class Agent implements ClassFileTransformer {
  private static final ClassLoader OURS = Agent.class.getClassLoader();

  private static final String OPTION = "-javaagent:";

  /** The system property that is set in a JVM that runs the agent. */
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

  /** Returns the options that start the agent in another JVM; empty if this JVM lacks it. */
  public static List<String> options() {
    return Boolean.getBoolean(PROPERTY)
        ? ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(Agent::startsThisAgent)
            .map(option -> OPTION + Path.of(jar(option)).toAbsolutePath())
            .toList()
        : List.of();
  }

  private static boolean startsThisAgent(String option) {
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

  /** Returns the jar's path, without any {@code =options} for the agent. */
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
    if (!canSeeFaultline(loader) || className == null || isOurs(className)) {
      return null;
    }
    byte[] rewritten = ClassInstrumenter.rewritten(classFile);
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
   * Returns false for loaders that cannot see Faultline, such as the JDK's, and for a {@link
   * InstrumentingClassLoader}, which instruments its classes itself.
   */
  private static boolean canSeeFaultline(@Nullable ClassLoader loader) {
    ClassLoader each = loader;
    while (each != null && each != OURS) {
      each = each.getParent();
    }
    return each != null && !(loader instanceof InstrumentingClassLoader);
  }

  private static boolean isOurs(String className) {
    return className.startsWith("dev/faultline/") || className.startsWith("org/objectweb/asm/");
  }
}
