package dev.faultline.program.worker;

import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.rewrite.JdkRewriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a jar for each module of the JDK that it runs on, with the classes that workers replace.
 */
public final class JdkPatcherMain {

  /** The modules that guests can use. Any other could reach the real machine. */
  public static final List<String> MODULES =
      List.of(
          "java.base",
          "java.compiler",
          "java.datatransfer",
          "java.desktop",
          "java.instrument",
          "java.logging",
          "java.management",
          "java.management.rmi",
          "java.naming",
          "java.net.http",
          "java.prefs",
          "java.rmi",
          "java.scripting",
          "java.security.jgss",
          "java.security.sasl",
          "java.sql",
          "java.sql.rowset",
          "java.transaction.xa",
          "java.xml",
          "java.xml.crypto",
          "jdk.charsets",
          "jdk.httpserver",
          "jdk.jfr",
          "jdk.localedata",
          "jdk.management",
          "jdk.net",
          "jdk.security.auth",
          "jdk.unsupported",
          "jdk.zipfs");

  /**
   * Data and user interfaces, which have no native methods or clocks that a server could reach. JFR
   * calls its implementation only if JVMSupport says that it is available, and can thus still
   * profile a worker.
   */
  private static final Pattern SKIPPED =
      Pattern.compile(
          "module-info|(javax/swing|com/sun/java/swing|sun/(text|util)/resources/(cldr/)?ext)/.*"
              + "|jdk/jfr/(events|internal)/(?!JVMSupport$).*");

  private JdkPatcherMain() {}

  /** Describes the handlers as far as the rewritten classes depend on them. */
  public static String hooks() {
    return InterceptorRegistry.CALLS.stream()
            .map(method ->
                method + Arrays.toString(method.getAnnotation(InterceptsJdkMethod.class).value()))
            .collect(Collectors.joining())
        + new TreeSet<>(InterceptorRegistry.FIELDS.keySet());
  }

  /** Takes the folder to write to. */
  public static void main(String[] arguments) throws IOException {
    JdkRewriter rewriter =
        new JdkRewriter(InterceptorRegistry.CALLS, InterceptorRegistry.FIELDS.keySet());
    for (String module : MODULES) {
      SortedMap<String, byte[]> classes = rewriter.rewrite(read(module));
      if (module.equals("java.base")) {
        classes.putAll(rewriter.bridge());
      }
      write(classes, Path.of(arguments[0], module + ".jar"));
    }
    if (!rewriter.missingMembers().isEmpty()) {
      System.err.println(
          "this JDK lacks members that the simulator patches: "
              + String.join(", ", rewriter.missingMembers()));
      System.exit(1);
    }
  }

  private static SortedMap<String, byte[]> read(String module) throws IOException {
    Path root = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", module);
    SortedMap<String, byte[]> classes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        String name = root.relativize(file).toString().replace(".class", "");
        if (!SKIPPED.matcher(name).matches()) {
          classes.put(name, Files.readAllBytes(file));
        }
      }
    }
    return classes;
  }

  private static void write(SortedMap<String, byte[]> classes, Path file) throws IOException {
    try (ZipOutputStream jar =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      jar.setLevel(Deflater.NO_COMPRESSION);
      for (Map.Entry<String, byte[]> each : classes.entrySet()) {
        jar.putNextEntry(new ZipEntry(each.getKey() + ".class"));
        jar.write(each.getValue());
      }
    }
  }
}
