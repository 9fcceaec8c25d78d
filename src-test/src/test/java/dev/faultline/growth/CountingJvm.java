package dev.faultline.growth;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.objectweb.asm.Type;

/** A second JVM with the {@link StepCountingAgent}, which measures one workload after another. */
final class CountingJvm implements AutoCloseable {
  private final Process process;
  private final ObjectOutputStream requests;
  private final ObjectInputStream replies;

  /** Starts it, with an empty folder for its temporary files. */
  CountingJvm(Path folder) throws IOException {
    Path agent = writeAgent(folder.resolve("agent.jar"));
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-javaagent:" + agent,
                "-Xbootclasspath/a:" + agent,
                // C2 removes allocations, and compilers replace some loops with uncounted code.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:DisableIntrinsic=_vectorizedMismatch",
                "-XX:ReservedCodeCacheSize=240m",
                // A full collection then leaves no garbage behind.
                "-XX:+UseSerialGC",
                "-XX:MarkSweepAlwaysCompactCount=1",
                "-Xms1g",
                "-Xmx2g",
                "-XX:ActiveProcessorCount=1",
                // The JVM's own warnings go to standard output, which carries the replies.
                "-Xlog:disable",
                "-Xshare:off",
                "-XX:+DisplayVMOutputToStderr",
                "-Djava.awt.headless=true",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                CountingJvm.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    requests = new ObjectOutputStream(process.getOutputStream());
    replies = new ObjectInputStream(process.getInputStream());
  }

  /** The jar holds only the counter; the agent itself is found on the class path. */
  private static Path writeAgent(Path file) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.putValue("Premain-Class", StepCountingAgent.class.getName());
    attributes.putValue("Can-Retransform-Classes", "true");
    String counter = Type.getInternalName(StepCounter.class) + ".class";
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest);
        InputStream bytes = StepCounter.class.getResourceAsStream("/" + counter)) {
      jar.putNextEntry(new JarEntry(counter));
      bytes.transferTo(jar);
    }
    return file;
  }

  /** Measures a workload at this size and at ten times this size. */
  Growth measure(int size, Workload workload) throws IOException, ClassNotFoundException {
    requests.writeInt(size);
    requests.writeObject(workload);
    requests.flush();
    Object reply = replies.readObject();
    if (reply instanceof Growth growth) {
      return growth;
    }
    throw new AssertionError("the workload failed: " + reply, (Throwable) reply);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /** Serves requests until the process is ended, or its parent closes the pipe. */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    PrintStream out = System.out;
    System.setOut(System.err);
    ObjectOutputStream replies = new ObjectOutputStream(out);
    replies.flush();
    ObjectInputStream requests = new ObjectInputStream(System.in);
    while (true) {
      int size = requests.readInt();
      Workload workload = (Workload) requests.readObject();
      try {
        replies.writeObject(Growth.of(workload, size));
      } catch (Exception | AssertionError | OutOfMemoryError e) {
        replies.writeObject(e);
      }
      replies.flush();
    }
  }
}
