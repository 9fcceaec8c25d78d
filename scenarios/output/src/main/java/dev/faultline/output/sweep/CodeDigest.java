package dev.faultline.output.sweep;

import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.scenario.ClassPathEntries;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.external.ExternalProcessConfig;
import dev.faultline.simulation.loading.CoreModules;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.sweep.Digest;
import dev.faultline.sweep.Sweep;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** A hash of the code that affects runs. Unlike the version, it changes with every edit. */
public final class CodeDigest {
  /** One class from each module that affects runs but contains no protocol. */
  private static final List<Class<?>> OURS =
      CoreModules.and(StateMachine.class, Scenario.class, Sweep.class).toList();

  private static final Pattern METADATA = Pattern.compile("META-INF/(MANIFEST\\.MF|maven/.*)");

  private final Digest digest = new Digest();
  private final Predicate<Path> isResult;

  private CodeDigest(Predicate<Path> isResult) {
    this.isResult = isResult;
  }

  /**
   * Returns the digest of this program and of the user's code.
   *
   * @param classPath the user's jars and folders, which must exist
   * @param out the output folder, whose results are skipped if a class path folder contains it
   */
  public static String of(String version, Optional<String> classPath, Path out) throws IOException {
    CodeDigest code = skippingResults(out);
    for (Path module : modules()) {
      code.add(module);
    }
    for (Path place : withLibraries(classPath)) {
      code.add(place);
    }
    return code.digest.add(version).finish();
  }

  /** Returns the digest of the files that a scenario's programs name; empty for other systems. */
  public static String ofPrograms(Scenario scenario, Path out) {
    List<String> inputs =
        Stream.concat(Stream.of(scenario.system().config()), scenario.system().upgrade().stream())
            .flatMap(config ->
                config instanceof ExternalProcessConfig processes
                    ? processes.inputs().stream()
                    : Stream.empty())
            .toList();
    if (inputs.isEmpty()) {
      return "";
    }
    CodeDigest code = skippingResults(out);
    try {
      for (Path place : withLibraries(Optional.of(String.join(File.pathSeparator, inputs)))) {
        code.add(place);
      }
    } catch (IOException e) {
      throw new ScenarioException(
          scenario.name() + ": cannot read the files of its programs: " + e.getMessage());
    }
    return code.digest.finish();
  }

  private static CodeDigest skippingResults(Path out) {
    Path results = out.toAbsolutePath().normalize();
    return new CodeDigest(
        file -> file.startsWith(results) && !file.toString().matches(".*\\.(class|jar)"));
  }

  /** Returns Faultline's jars or class folders whose code affects runs. */
  static List<Path> modules() {
    Stream<Class<?>> protocols = Protocols.installed().types().stream();
    Stream<Class<?>> generators =
        PluginLoader.providers(ScenarioGeneratorPlugin.class).stream().map(Object::getClass);
    return Stream.of(OURS.stream(), protocols, generators)
        .flatMap(types -> types)
        .map(CodeDigest::home)
        .distinct()
        .toList();
  }

  static Path home(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private void add(Path place) throws IOException {
    try (Stream<Path> all = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file :
          all.filter(Files::isRegularFile).filter(isResult.negate()).sorted().toList()) {
        digest.add(place.relativize(file).toString());
        if (!addJar(file)) {
          digest.addContents(file);
        }
      }
    } catch (UncheckedIOException e) {
      throw new IOException("cannot read all of " + place, e);
    }
  }

  /**
   * Adds the names and checksums of a jar's entries, and returns false for any other file. Times
   * and build metadata are left out, so that two machines that build the same sources agree.
   */
  private boolean addJar(Path file) throws IOException {
    if (!file.toString().endsWith(".jar")) {
      return false;
    }
    try (ZipFile jar = new ZipFile(file.toFile())) {
      jar.stream()
          .filter(entry -> !entry.isDirectory() && !METADATA.matcher(entry.getName()).matches())
          .sorted(Comparator.comparing(ZipEntry::getName))
          .forEach(
              entry -> digest.add(entry.getName() + ":" + entry.getSize() + ":" + entry.getCrc()));
      return true;
    } catch (ZipException damaged) {
      return false;
    }
  }

  /** Returns the entries of a class path and those that their manifests add, in search order. */
  public static List<Path> withLibraries(Optional<String> classPath) {
    return ClassPathEntries.withLibraries(
        classPath.stream().flatMap(ClassPathEntries::of).toList());
  }
}
