package dev.faultline.runtimes;

import dev.faultline.testkit.scenario.Scenarios;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Finds interpreters and compiles nodes, without the network. */
final class Toolchains {
  private static final Path BUILD = Scenarios.ROOT.resolve("src-test/target/nodes");
  private static final Path DEBIAN_CRATES = Path.of("/usr/share/cargo/registry");
  private static final String RUST_PACKAGES = "cargo librust-tokio-dev librust-serde-json-dev";

  private Toolchains() {}

  /** Prefers the system's own to the script of a version manager, which takes long to start. */
  static Path interpreter(String name, String debianPackage) {
    Path system = Path.of("/usr/bin", name);
    return Files.isExecutable(system) ? system : onPath(name, debianPackage);
  }

  /** Returns the executable of a Go module. */
  static Path buildGo(Path module) throws IOException, InterruptedException {
    String go = onPath("go", "golang-go").toString();
    Path executable = Files.createDirectories(BUILD).resolve("go");
    run(module, go, "build", "-buildvcs=false", "-o", executable.toString());
    return executable;
  }

  /** Returns an executable of a Cargo package, which may depend on Tokio and serde_json. */
  static Path buildRust(Path sources, String name) throws IOException, InterruptedException {
    String cargo = onPath("cargo", RUST_PACKAGES).toString();
    requireCrate("tokio");
    requireCrate("serde_json");
    // Cargo writes a lock file beside the sources, which holds only for the installed crates.
    Path copy = BUILD.resolve("rust");
    copyTree(sources, copy);
    Files.deleteIfExists(copy.resolve("Cargo.lock"));
    run(
        copy,
        cargo,
        "build",
        "--release",
        "--offline",
        "--target-dir=target",
        "--config=source.crates-io.replace-with='debian'",
        "--config=source.debian.directory='" + DEBIAN_CRATES + "'");
    return copy.resolve("target/release").resolve(name);
  }

  private static Path onPath(String name, String debianPackages) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(folder -> Path.of(folder, name).toAbsolutePath())
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(() -> missing(name, debianPackages));
  }

  private static void requireCrate(String name) throws IOException {
    if (Files.isDirectory(DEBIAN_CRATES)) {
      try (DirectoryStream<Path> versions =
          Files.newDirectoryStream(DEBIAN_CRATES, name + "-[0-9]*")) {
        if (versions.iterator().hasNext()) {
          return;
        }
      }
    }
    throw missing("the crate " + name, RUST_PACKAGES);
  }

  private static IllegalStateException missing(String what, String debianPackages) {
    return new IllegalStateException(
        what + " is missing; on Debian, run: apt-get install " + debianPackages);
  }

  /** Keeps the times of the files, by which Cargo decides what to compile again. */
  private static void copyTree(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = to.resolve(from.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(
            file, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private static void run(Path folder, String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(String.join(" ", command) + " failed:\n" + output);
    }
  }
}
