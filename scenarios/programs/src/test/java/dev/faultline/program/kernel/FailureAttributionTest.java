package dev.faultline.program.kernel;

import static dev.faultline.program.InGuest.hang;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.faultline.check.Violation;
import dev.faultline.program.OperationFailedException;
import dev.faultline.program.ProgramRun;
import java.io.EOFException;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.NotSerializableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class FailureAttributionTest {

  private static final String OURS = "dev.faultline.program.kernel.GuestThread";

  static final class Fails {
    @SuppressWarnings("CatchAndPrintStackTrace") // As the programs under test do.
    public static void main(String[] arguments) throws Exception {
      Throwable unlinked = catchThrowable(() -> System.loadLibrary("rocksdbjni"));
      switch (arguments[0]) {
        case "library" -> throw (Error) unlinked;
        case "wrapped" -> throw new IllegalStateException("no storage", unlinked);
        case "exit", "later", "success" -> {
          unlinked.printStackTrace();
          Thread.sleep(arguments[0].equals("later") ? 5_000 : 10);
          exit(arguments[0].equals("success") ? 0 : 1);
        }
        case "process" -> new ProcessBuilder("df").start();
        case "loggedProcess" -> {
          catchThrowable(() -> new ProcessBuilder("df").start()).printStackTrace();
          exit(1);
        }
        case "loggedWithCause" -> {
          new UnsatisfiedLinkError().initCause(new FileNotFoundException()).printStackTrace();
          exit(1);
        }
        case "loggedBeforeAnother" -> {
          unlinked.printStackTrace();
          System.err.print("FATAL ");
          new IllegalStateException("corrupt log", new EOFException()).printStackTrace();
          exit(1);
        }
        case "loggedBeforeALine" -> {
          unlinked.printStackTrace();
          System.err.println("FATAL " + new IllegalStateException("corrupt log"));
          exit(1);
        }
        case "loggedBeforeADiskError" -> {
          unlinked.printStackTrace();
          Thread.sleep(200);
          exit(new File("data").mkdir() ? 0 : 1);
        }
        case "module" -> Class.forName("com.sun.tools.attach.VirtualMachine");
        case "class" -> Class.forName("com.example.Missing");
        case "ours" -> throw new NotSerializableException(OURS);
        case "frame" -> throw new IllegalStateException("at " + OURS + ".run(GuestThread.java:1)");
        case "api" -> throw new OperationFailedException("refused");
        case "guest" -> throw new NotSerializableException(Fails.class.getName());
        case "cast" -> System.out.println((String) (Object) new Fails());
        case "monitor" -> {
          synchronized (System.getProperty("missing")) {
            hang();
          }
        }
        case "log" -> {
          new NotSerializableException(OURS).printStackTrace();
          hang();
        }
        default -> throw new IllegalArgumentException(arguments[0]);
      }
    }

    @SuppressWarnings("SystemExitOutsideMain")
    private static void exit(int status) {
      System.exit(status);
    }
  }

  private static ProgramRun run(String behaviour) {
    return ProgramRun.once(Fails.class, "system.config.args=[" + behaviour + "]");
  }

  @ParameterizedTest
  @CsvSource({
    "library, it needs native code",
    "wrapped, it needs native code",
    "exit, it needs native code",
    "process, it needs a child process",
    "loggedProcess, it needs a child process",
    "loggedWithCause, it needs native code",
    "module, it needs the module jdk.attach",
    "ours, probably a defect of Faultline"
  })
  void aFailureThatTheSimulatorCausesIsUnsupported(String behaviour, String explanation) {
    Violation violation = run(behaviour).violation();

    assertThat(violation.check()).isEqualTo("program/unsupported");
    assertThat(violation.message()).contains(explanation);
  }

  @ParameterizedTest
  @CsvSource({
    "later, exit",
    "loggedBeforeAnother, exit",
    "loggedBeforeALine, exit",
    "success, exit",
    "class, exception",
    "frame, exception",
    "api, exception",
    "guest, exception",
    "cast, exception",
    "monitor, exception"
  })
  void otherFailuresAreThePrograms(String behaviour, String check) {
    ProgramRun run = run(behaviour);

    assertThat(run.violation().check()).isEqualTo("program/" + check);
    assertThat(run.diagnostics("program/simulator-exception")).isEmpty();
  }

  @Test
  void aLoggedClassOfTheSimulatorIsAWarning() {
    assertThat(run("log").withoutViolation().diagnostics("program/simulator-exception"))
        .singleElement()
        .asString()
        .contains(OURS, "log of n1", "defect of Faultline");
  }

  @Test
  void anExitAfterADiskErrorIsNoViolationWhateverWasLoggedBefore() {
    ProgramRun.once(
            Fails.class,
            "system.config.args=[loggedBeforeADiskError]",
            "faults=[{at: 100ms, for: 1h, disk: {target: n1, full: true}}]")
        .withoutViolation();
  }
}
