package dev.faultline.program.loader;

import dev.faultline.program.kernel.WorkerNotice;
import dev.faultline.program.rewrite.ClassHierarchy;
import dev.faultline.program.rewrite.GuestRewriter;
import dev.faultline.program.rewrite.Probes;
import dev.faultline.program.rewrite.RewrittenClassCache;
import dev.faultline.program.wire.OwnPackages;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The jars and folders of a guest, with their rewritten classes and the loaders that no process is
 * using.
 */
public final class ClassPath {

  /** The packages of the JDK, which take precedence as they do under {@code java}. */
  private static final Set<String> JDK_PACKAGES =
      ModuleLayer.boot().modules().stream()
          .flatMap(module -> module.getPackages().stream())
          .collect(Collectors.toSet());

  private static final int MAX_IDLE_LOADERS = 16;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record ClassFile(byte[] code, CodeSource source, @Nullable Manifest manifest) {}

  final URLClassLoader resources;
  final ClassHierarchy hierarchy =
      new ClassHierarchy(
          name -> locate(name).map(ClassPath::read), name -> isShared(name.replace('/', '.')));
  private final GuestRewriter rewriter = new GuestRewriter(hierarchy);
  private final RewrittenClassCache cache =
      new RewrittenClassCache(
          new File(System.getenv(RewrittenClassCache.FOLDER_VARIABLE)), hierarchy);
  private final OwnPackages own;
  private final Probes ownProbes;
  private final Set<String> readableRoots = new HashSet<>();

  private final Map<String, Optional<ClassFile>> classes = new HashMap<>();
  private final Set<String> excluded = new HashSet<>();
  private final Map<String, Optional<Manifest>> manifests = new HashMap<>();
  private final Map<String, Deque<GuestClassLoader>> idle = new HashMap<>();

  public ClassPath(List<String> entries, OwnPackages own, Probes ownProbes) {
    this.own = own;
    this.ownProbes = ownProbes;
    this.resources =
        new URLClassLoader(entries.stream().map(ClassPath::url).toArray(URL[]::new), null);
    readableRoots.add(System.getProperty("java.home"));
    entries.forEach(entry -> addRoot(Path.of(entry)));
  }

  /** Returns the real files and folders that a guest may read: the JDK and the class path. */
  public Set<String> readableRoots() {
    return readableRoots;
  }

  private void addRoot(Path entry) {
    if (!readableRoots.add(entry.toString()) || !Files.isRegularFile(entry)) {
      return;
    }
    try (JarFile jar = new JarFile(entry.toFile(), false)) {
      Optional.ofNullable(jar.getManifest())
          .map(manifest -> manifest.getMainAttributes().getValue("Class-Path"))
          .stream()
          .flatMap(list -> Stream.of(list.split(" ")))
          .filter(name -> !name.isEmpty())
          .map(entry.toUri()::resolve)
          .filter(uri -> "file".equals(uri.getScheme()))
          .forEach(uri -> addRoot(Path.of(uri)));
    } catch (IOException | IllegalArgumentException ignored) {
      // The JVM also skips an entry that it cannot open.
    }
  }

  /**
   * Returns a loader whose classes are uninitialized, preferably one that has run this entry point.
   */
  public GuestClassLoader acquire(String entryPoint) {
    GuestClassLoader used = idle(entryPoint).pollLast();
    return used != null ? used : new GuestClassLoader(this);
  }

  /** Takes back the loader of a process whose threads have all ended. */
  public void release(String entryPoint, GuestClassLoader loader) {
    if (loader.reset() && idle(entryPoint).size() < MAX_IDLE_LOADERS) {
      idle(entryPoint).add(loader);
    }
  }

  /** Makes the next loader of this entry point a new one. */
  public void discardIdle(String entryPoint) {
    idle(entryPoint).clear();
  }

  /** Ends the reuse of the loaders in which this class is generated, and tells the user once. */
  void excludeFromReuse(String generated, String reason) {
    if (excluded.add(generated)) {
      WorkerNotice.print(
          "runs are slower, because each start loads all classes again: the program generates "
              + generated
              + ", "
              + reason);
    }
  }

  boolean isExcludedFromReuse(Class<?> generated) {
    return excluded.contains(generated.getName());
  }

  private Deque<GuestClassLoader> idle(String entryPoint) {
    return idle.computeIfAbsent(entryPoint, first -> new ArrayDeque<>());
  }

  /** Returns whether a class is the JDK's, or part of the API that guests share with the worker. */
  static boolean isShared(String name) {
    return JDK_PACKAGES.contains(packageOf(name))
        || (name.startsWith("dev.faultline.")
            && !name.startsWith("dev.faultline.assertions.")
            && ClassLoader.getSystemResource(name.replace('.', '/') + ".class") != null);
  }

  static String packageOf(String className) {
    return className.substring(0, Math.max(0, className.lastIndexOf('.')));
  }

  Optional<ClassFile> find(String name) {
    return classes.computeIfAbsent(
        name, first -> locate(name.replace('.', '/')).map(url -> load(name, url)));
  }

  byte[] rewrite(byte[] original, GuestRewriter.Origin origin, boolean isOwn) {
    Probes probes = isOwn ? ownProbes : Probes.NONE;
    return cache.get(original, origin, probes, () -> rewriter.rewrite(original, origin, probes));
  }

  private Optional<URL> locate(String internalName) {
    return isShared(internalName.replace('/', '.'))
        ? Optional.empty()
        : Optional.ofNullable(resources.findResource(internalName + ".class"));
  }

  private ClassFile load(String name, URL url) {
    byte[] code = rewrite(read(url), GuestRewriter.Origin.CLASS_PATH, own.contain(name));
    try {
      if (url.openConnection() instanceof JarURLConnection jar) {
        return new ClassFile(code, source(jar.getJarFileURL()), manifest(jar));
      }
      String up = "../".repeat((int) name.chars().filter(each -> each == '.').count());
      return new ClassFile(
          code, source(URI.create(url.toString()).resolve("./" + up).toURL()), null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A connection copies the manifest each time, which takes long for a signed or shaded jar. */
  private @Nullable Manifest manifest(JarURLConnection jar) throws IOException {
    String file = jar.getJarFileURL().toString();
    Optional<Manifest> manifest = manifests.get(file);
    if (manifest == null) {
      manifest = Optional.ofNullable(jar.getManifest());
      manifests.put(file, manifest);
    }
    return manifest.orElse(null);
  }

  private static CodeSource source(URL root) {
    return new CodeSource(root, (CodeSigner[]) null);
  }

  private static byte[] read(URL url) {
    try (InputStream in = url.openStream()) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static URL url(String path) {
    try {
      return Path.of(path).toUri().toURL();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
