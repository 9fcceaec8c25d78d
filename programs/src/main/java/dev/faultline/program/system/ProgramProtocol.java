package dev.faultline.program.system;

import dev.faultline.program.config.ProcessSpecs;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.simulation.ClassPathAware;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import java.io.File;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocol {@code program}. */
public final class ProgramProtocol implements Protocol<ProgramConfig>, ClassPathAware {

  private final ClassLoader loader;

  public ProgramProtocol() {
    this(ProgramProtocol.class.getClassLoader());
  }

  private ProgramProtocol(ClassLoader loader) {
    this.loader = loader;
  }

  @Override
  public Protocol<?> withClassPathOf(ClassLoader other) {
    return new ProgramProtocol(other);
  }

  @Override
  public String name() {
    return "program";
  }

  @Override
  public String about() {
    return "Unmodified Java programs, with simulated threads, clocks, sockets and files.";
  }

  @Override
  public ProgramConfig defaults() {
    return ProgramConfig.DEFAULT;
  }

  @Override
  public List<String> services() {
    return List.of("kv", "register");
  }

  @Override
  public Deployment<?> deploy(ProgramConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new ProgramDeployment(new ProcessSpecs(config, nodes, classPath()), loader);
  }

  private List<String> classPath() {
    Stream<Path> entries =
        loader instanceof URLClassLoader own
            ? Stream.of(own.getURLs()).map(url -> Path.of(URI.create(url.toString())))
            : Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of);
    return entries.map(entry -> entry.toAbsolutePath().normalize().toString()).toList();
  }
}
