package dev.faultline.program.io;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.ProcessOutputAction;
import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns standard output and standard error into log lines. Standard input never has data. */
public final class StandardStreams {

  private static final int MAX_LINE_BYTES = 16_384;
  private static final String CAUSE = "Caused by: ";
  private static final String CLASS = "[a-z][\\w.]*\\.[\\w$]*(?:Exception|Error)\\b";
  private static final Pattern EXCEPTION = Pattern.compile("(?:" + CAUSE + ")?(" + CLASS + ".*)");
  private static final Pattern EXCEPTION_IN_TEXT = Pattern.compile("(?<![\\w.])" + CLASS);

  private final SimulatedKernel kernel;
  private @Nullable String lastException;
  private long lastExceptionNanos;

  /**
   * The first lines of the last exception and of its causes, or a later line that names another.
   */
  private String lastChain = "";

  /** Whether only frames and causes have been printed since the last exception. */
  private boolean isInStackTrace;

  private final class Sink extends FileDescriptorTarget {
    private final ByteBuffer line = ByteBuffer.allocate(MAX_LINE_BYTES);

    Sink() {
      super(kernel);
    }

    @Override
    public int write(ByteBuffer source) {
      int count = source.remaining();
      while (source.hasRemaining()) {
        byte next = source.get();
        if (next == '\n' || !line.put(next).hasRemaining()) {
          endLine();
        }
      }
      return count;
    }

    @Override
    protected void release() {
      if (line.position() > 0) {
        endLine();
      }
    }

    private void endLine() {
      String text =
          new String(line.array(), line.arrayOffset(), line.position(), StandardCharsets.UTF_8);
      line.clear();
      Matcher exception = EXCEPTION.matcher(text);
      if (exception.matches()) {
        lastException = exception.group(1);
        lastExceptionNanos = kernel.timers().nanoTime();
        lastChain = (isInStackTrace && text.startsWith(CAUSE) ? lastChain : "") + text + "\n";
        isInStackTrace = true;
      } else if (!text.startsWith("\t") && !text.startsWith(" ") && !text.startsWith(CAUSE)) {
        isInStackTrace = false;
        if (mentionsException(text)) {
          lastChain = text;
        }
      }
      kernel.emit(new ProcessOutputAction.Log(text));
    }
  }

  public StandardStreams(SimulatedKernel kernel) {
    this.kernel = kernel;
    kernel.descriptors().addStandardStreams(new PipeEnd(kernel), new Sink(), new Sink());
  }

  private static boolean mentionsException(String line) {
    return (line.contains("Exception") || line.contains("Error"))
        && EXCEPTION_IN_TEXT.matcher(line).find();
  }

  /** Returns the last exception that the process printed, which often says why it exited. */
  public Optional<String> lastException() {
    return Optional.ofNullable(lastException);
  }

  /** Returns the last exception with all its causes, unless it was printed longer ago than this. */
  public Optional<String> exceptionChainWithin(long nanos) {
    return lastException != null && kernel.timers().nanoTime() - lastExceptionNanos <= nanos
        ? Optional.of(lastChain)
        : Optional.empty();
  }

  @PerProcessStatic("java.lang.System.in")
  InputStream in() {
    return new BufferedInputStream(new FileInputStream(descriptor(0)));
  }

  @PerProcessStatic("java.lang.System.out")
  PrintStream out() {
    return printStream(1);
  }

  @PerProcessStatic("java.lang.System.err")
  PrintStream err() {
    return printStream(2);
  }

  @PerProcessStatic("java.io.FileDescriptor.in")
  FileDescriptor inDescriptor() {
    return descriptor(0);
  }

  @PerProcessStatic("java.io.FileDescriptor.out")
  FileDescriptor outDescriptor() {
    return descriptor(1);
  }

  @PerProcessStatic("java.io.FileDescriptor.err")
  FileDescriptor errDescriptor() {
    return descriptor(2);
  }

  @InterceptsJdkMethod("java.lang.System.setIn")
  void setIn(InputStream stream) throws Throwable {
    InstrumentationHooks.putStatic(stream, "java.lang.System.in");
  }

  @InterceptsJdkMethod("java.lang.System.setOut")
  void setOut(PrintStream stream) throws Throwable {
    InstrumentationHooks.putStatic(stream, "java.lang.System.out");
  }

  @InterceptsJdkMethod("java.lang.System.setErr")
  void setErr(PrintStream stream) throws Throwable {
    InstrumentationHooks.putStatic(stream, "java.lang.System.err");
  }

  @InterceptsJdkMethod({"java.lang.System.console", "java.lang.System.inheritedChannel"})
  @Nullable Object absent() {
    return null;
  }

  private static PrintStream printStream(int number) {
    return new PrintStream(new FileOutputStream(descriptor(number)), true, StandardCharsets.UTF_8);
  }

  /** The JDK's shared descriptors would keep every stream that was ever attached to them. */
  private static FileDescriptor descriptor(int number) {
    FileDescriptor descriptor = new FileDescriptor();
    JdkInternals.number(descriptor, number);
    return descriptor;
  }
}
