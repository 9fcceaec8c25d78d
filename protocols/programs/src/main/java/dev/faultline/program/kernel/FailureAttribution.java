package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.NoticeKind;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes the exceptions for which the simulator is to blame, not the program. It reads their
 * text, because programs wrap them, or only log them.
 */
public final class FailureAttribution {

  /** What programs die of if they need a feature whose absence others tolerate. */
  private record MissingFeature(String symptom, String name) {}

  private static final List<MissingFeature> MISSING_FEATURES =
      List.of(
          new MissingFeature("java.lang.UnsatisfiedLinkError", "native code"),
          new MissingFeature("Cannot open library: ", "native code"),
          new MissingFeature("Cannot run program \"", "a child process"),
          new MissingFeature("Flight Recorder is not supported", "a JFR recording"),
          new MissingFeature(" is not simulated", "an unavailable call"));

  private static final Pattern MISSING_CLASS =
      Pattern.compile("(?:NoClassDefFoundError|ClassNotFoundException): ([\\w./]+)[./][\\w$]+");

  /**
   * A class in a subpackage, and so not of the public API. One that is followed by a method is a
   * frame, or the source of a guest's null. Any ClassCastException names the class loader.
   */
  private static final Pattern INTERNAL_CLASS =
      Pattern.compile(
          "(?<=Cannot invoke \")dev\\.faultline\\.program\\.[a-z]+\\.[\\w$]+"
              + "|dev([./])faultline\\1program\\1[a-z]+\\1(?!GuestClassLoader)[A-Z][\\w$]*+(?![./][\\w$<>/.]+\\()");

  /** The modules that workers do not have, by their packages. */
  private static final class MissingModules {
    static final Map<String, String> BY_PACKAGE = RealMachineAccess.call(MissingModules::find);

    private static Map<String, String> find() {
      Map<String, String> modules = new HashMap<>();
      for (ModuleReference module : ModuleFinder.ofSystem().findAll()) {
        String name = module.descriptor().name();
        if (ModuleLayer.boot().findModule(name).isEmpty()) {
          module.descriptor().packages().forEach(each -> modules.put(each, name));
        }
      }
      return modules;
    }
  }

  private final SimulatedKernel kernel;
  private boolean hasSeenDiskError;

  FailureAttribution(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  /** Ends the run as unsupported if the simulator has caused the exception with this stack. */
  public void failIfUnsupported(String reason, String stack) {
    failIfExplained(stack, reason, stack);
  }

  /**
   * Ends the run as unsupported if the simulator has caused an exit. A disk error is the likelier
   * cause, and a program that needs a missing feature also fails in the runs without one.
   *
   * @param exceptions the text of the exception that was logged before it, and of its causes
   */
  public void failIfExitIsUnsupported(String exceptions, String reason, String stack) {
    if (!hasSeenDiskError) {
      failIfExplained(exceptions, reason, stack);
    }
  }

  void noteDiskError() {
    hasSeenDiskError = true;
  }

  private void failIfExplained(String exceptions, String reason, String stack) {
    explain(exceptions)
        .ifPresent(why -> kernel.fail(FailureKind.UNSUPPORTED, reason + "; " + why, stack));
  }

  /** The program may recover from a logged exception, so it is only listed. */
  void logged(String line) {
    if (line.contains("Exception") || line.contains("Error")) {
      simulatorClass(line)
          .ifPresent(name -> kernel.calls().notice(NoticeKind.SIMULATOR_CLASS, name));
      missingModule(line).ifPresent(name -> kernel.calls().notice(NoticeKind.JDK_MODULE, name));
    }
  }

  private static Optional<String> explain(String text) {
    return simulatorClass(text)
        .map(name ->
            name
                + " belongs to the simulator, so this is probably a defect of Faultline, not of the program")
        .or(() -> missingModule(text).map(name -> needs("the module " + name)))
        .or(() ->
            MISSING_FEATURES.stream()
                .filter(feature -> text.contains(feature.symptom()))
                .map(feature -> needs(feature.name()))
                .findFirst());
  }

  private static String needs(String feature) {
    return "it needs " + feature + ", which the simulator does not offer";
  }

  private static Optional<String> simulatorClass(String text) {
    return !text.contains("faultline")
        ? Optional.empty()
        : INTERNAL_CLASS
            .matcher(text)
            .results()
            .map(match -> match.group().replace('/', '.'))
            .filter(FailureAttribution::isOfWorker)
            .findFirst();
  }

  /** A guest may use the same packages, as tests do. */
  private static boolean isOfWorker(String name) {
    return name.startsWith(InstrumentationHooks.class.getPackageName())
        || RealMachineAccess.call(
            () -> ClassLoader.getSystemResource(name.replace('.', '/') + ".class") != null);
  }

  private static Optional<String> missingModule(String text) {
    return !text.contains("NoClassDefFoundError") && !text.contains("ClassNotFoundException")
        ? Optional.empty()
        : MISSING_CLASS
            .matcher(text)
            .results()
            .flatMap(match ->
                Optional.ofNullable(MissingModules.BY_PACKAGE.get(match.group(1).replace('/', '.')))
                    .stream())
            .findFirst();
  }
}
