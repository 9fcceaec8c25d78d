package dev.faultline.program.config;

import static dev.faultline.program.config.ConfigValidator.require;

import dev.faultline.program.bridge.MemoryAdvice;
import dev.faultline.program.wire.MemoryLimits;
import dev.faultline.program.worker.JdkPatcherMain;
import dev.faultline.values.UnknownWordException;
import java.lang.module.ModuleFinder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The setting {@code jvmOptions}, divided by what an option applies to. A scenario is untrusted
 * input, so only options that are known to be harmless reach a command line.
 *
 * @param worker the options of the worker JVM, which all processes of a run share
 * @param properties the system properties of each process
 */
public record JvmOptions(List<String> worker, SortedMap<String, String> properties) {

  private static final Pattern PROPERTY = Pattern.compile("(?s)-D([^=\\s]+)(?:=(.*))?");
  private static final List<String> ACCESS_OPTIONS = List.of("--add-opens", "--add-exports");
  private static final Pattern ACCESS = Pattern.compile("(--add-opens|--add-exports)[= ](.*)");
  private static final Pattern PACKAGE = Pattern.compile("([\\w.]+)/([\\w.]+)=ALL-UNNAMED");
  private static final Pattern SIZE =
      Pattern.compile("(-Xmx|-Xss|-XX:MaxDirectMemorySize=)(\\d+)([kKmMgG]?)");
  private static final Pattern SWITCH =
      Pattern.compile("-(ea|da|enableassertions|disableassertions)(:[\\w.$]+)?|--enable-preview");

  /** The start of a further option, as when a whole command line was copied into one item. */
  private static final Pattern NEXT_OPTION =
      Pattern.compile("\\s-(D[\\w.-]+=|X[\\w:]|-add-|[ed]a\\b|javaagent)");

  private static final String JDK_ASSERTIONS =
      "-(esa|enablesystemassertions|(ea|enableassertions):(java|jdk|sun)\\..*)";

  /** Every worker has these options already. */
  private static final List<String> ALWAYS_SET =
      List.of(
          "-server",
          "-XX:-OmitStackTraceInFastThrow",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private static final long MEGABYTE = 1 << 20;

  private record Refusal(String options, String reason) {}

  /** These only explain: an option that none of them matches is refused too. */
  private static final List<Refusal> REFUSALS =
      List.of(
          new Refusal(
              "-(javaagent|agentlib|agentpath|Xrun|Xdebug).*",
              "a scenario must not load agents; a debugger or profiler goes into FAULTLINE_WORKER_OPTS"),
          new Refusal("-XX:On\\w*Error.*", "a scenario must not run commands on this machine"),
          new Refusal(
              "-(Xlog|verbose|XX:.*(Dump|File|Flags|Log|Record|Archive|AOT)).*|@.*",
              "a scenario must not make the JVM read or write files of this machine"),
          new Refusal(
              "-(cp|classpath|jar|Xbootclasspath)\\b.*|--class-path.*",
              "the settings 'classpath' and 'main' say which classes run"),
          new Refusal(
              "-p|--(module|upgrade-module|patch-module|add-modules|limit-modules|add-reads).*",
              "programs run on the class path, with a fixed set of the JDK's modules"),
          new Refusal(JDK_ASSERTIONS, "the JDK's assertions do not hold once it is rewritten"),
          new Refusal(
              "-XX:(ActiveProcessorCount|hashCode).*",
              "it is fixed, so that a run is the same on every machine"),
          new Refusal(
              "-(Xms|Xmn|Xint|Xcomp|XX:.*(GC|G1|Heap|RAM|Metaspace|Tiered|Compil|Inline|PreTouch)).*",
              "it would have no effect, because programs see neither the garbage collector nor the compiler"));

  /** Throws an {@link IllegalArgumentException} whose message begins with the path of an option. */
  public static JvmOptions parse(List<String> options) {
    List<String> worker = new ArrayList<>();
    SortedMap<String, String> properties = new TreeMap<>();
    int next = 0;
    while (next < options.size()) {
      String setting = "jvmOptions[" + next + "]";
      String option = options.get(next++);
      if (ACCESS_OPTIONS.contains(option) && next < options.size()) {
        option += "=" + options.get(next++);
      }
      Matcher property = PROPERTY.matcher(option);
      if (property.matches()) {
        require(
            !NEXT_OPTION.matcher(option).find(),
            setting,
            "expected one option in each item; if this is one value, put it in 'properties'");
        properties.put(property.group(1), property.group(2) == null ? "" : property.group(2));
      } else if (!ALWAYS_SET.contains(option)) {
        worker.add(forWorker(setting, option));
      }
    }
    return new JvmOptions(List.copyOf(worker), properties);
  }

  /** Each process sees half of what all share, so that a single allocation of that size fits. */
  MemoryLimits memory() {
    long heapBytes = halfOf("-Xmx").orElse(MemoryAdvice.MIN_HEAP_BYTES);
    return new MemoryLimits(heapBytes, halfOf("-XX:MaxDirectMemorySize=").orElse(heapBytes));
  }

  private Optional<Long> halfOf(String option) {
    return worker.reversed().stream()
        .map(SIZE::matcher)
        .filter(size -> size.matches() && size.group(1).equals(option))
        .map(size -> bytes(size).longValue() / 2)
        .findFirst();
  }

  /** Returns whether an option of a worker changes what programs do, and not only their limits. */
  static boolean changesBehaviour(String option) {
    return SWITCH.matcher(option).matches() || ACCESS_OPTIONS.stream().anyMatch(option::startsWith);
  }

  private static String forWorker(String setting, String option) {
    Matcher access = ACCESS.matcher(option);
    if (access.matches()) {
      checkPackage(setting, access.group(2));
      return access.group(1) + "=" + access.group(2);
    }
    Matcher size = SIZE.matcher(option);
    if (size.matches()) {
      checkSize(setting, size);
    } else if (!SWITCH.matcher(option).matches() || option.matches(JDK_ASSERTIONS)) {
      throw refusal(setting, option);
    }
    return option;
  }

  /** The JVM only warns of an unknown module or package, where nobody would see it. */
  private static void checkPackage(String setting, String value) {
    Matcher name = PACKAGE.matcher(value);
    require(name.matches(), setting, "expected MODULE/PACKAGE=ALL-UNNAMED, got '" + value + "'");
    String module = name.group(1);
    if (!JdkPatcherMain.MODULES.contains(module)) {
      throw UnknownWordException.withMessage(
          setting + ": programs have no module '" + module + "'",
          module,
          JdkPatcherMain.MODULES,
          "remove this option");
    }
    List<String> packages =
        ModuleFinder.ofSystem().find(module).stream()
            .flatMap(found -> found.descriptor().packages().stream())
            .sorted()
            .toList();
    if (!packages.contains(name.group(2))) {
      throw UnknownWordException.withMessage(
          setting + ": the module " + module + " has no package '" + name.group(2) + "'",
          name.group(2),
          packages,
          "remove this option");
    }
  }

  private static void checkSize(String setting, Matcher size) {
    double megabytes = bytes(size).doubleValue() / MEGABYTE;
    if (size.group(1).equals("-Xss")) {
      require(
          megabytes >= 1 && megabytes <= 1024,
          setting,
          "the stack size must be from 1m to 1g, because the simulator's frames share it; got "
              + size.group());
    } else {
      require(
          megabytes >= 2048 && megabytes <= 1024 * 1024,
          setting,
          "the size must be from 2g to 1024g, because all processes of a run share that memory; got "
              + size.group());
    }
  }

  private static BigInteger bytes(Matcher size) {
    int shift = size.group(3).isEmpty() ? 0 : 10 * (1 + "kmg".indexOf(unit(size)));
    return new BigInteger(size.group(2)).shiftLeft(shift);
  }

  private static String unit(Matcher size) {
    return size.group(3).toLowerCase(Locale.ROOT);
  }

  private static IllegalArgumentException refusal(String setting, String option) {
    String got = "'" + option.replaceAll("\\s", " ") + "'";
    return new IllegalArgumentException(
        setting
            + ": "
            + REFUSALS.stream()
                .filter(refusal -> option.matches(refusal.options()))
                .findFirst()
                .map(refusal -> got + " is not allowed: " + refusal.reason())
                .orElse(
                    "expected one option of -D, --add-opens, --add-exports, -ea, -da, --enable-preview,"
                        + " -Xmx, -Xss or -XX:MaxDirectMemorySize, got "
                        + got));
  }
}
