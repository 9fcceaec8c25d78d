package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.NoticeKind;
import java.io.IOException;

/** JFR as on a JVM that was built without it: events do nothing, and recordings cannot start. */
@SuppressWarnings("DoNotCallSuggester") // Some handlers only refuse.
public final class FlightRecorderInterceptors {

  private static final String SUPPORT = "jdk.jfr.internal.JVMSupport.";
  private static final String UNSUPPORTED = "Flight Recorder is not supported on this VM";

  private final SimulatedKernel kernel;
  private boolean isNoticed;

  public FlightRecorderInterceptors(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  @InterceptsJdkMethod("jdk.jfr.Event.<init>")
  void newEvent() {
    if (!isNoticed) {
      isNoticed = true;
      kernel.calls().notice(NoticeKind.FLIGHT_RECORDER, "");
    }
  }

  @InterceptsJdkMethod(SUPPORT + "isNotAvailable")
  boolean isNotAvailable() {
    return true;
  }

  @InterceptsJdkMethod({
    SUPPORT + "ensureWithIllegalStateException",
    SUPPORT + "ensureWithInternalError"
  })
  void refuse() {
    throw new IllegalStateException(UNSUPPORTED);
  }

  @InterceptsJdkMethod(SUPPORT + "ensureWithIOException")
  void refuseIo() throws IOException {
    throw new IOException(UNSUPPORTED);
  }

  /** Libraries keep an event's type in a constant, to ask whether it is enabled. */
  @InterceptsJdkMethod("jdk.jfr.EventType.getEventType")
  Object typeOfEvent() throws ClassNotFoundException {
    return RealMachineAccess.call(() ->
        JdkInternals.allocateInstance(JdkInternals.unsafe(), Class.forName("jdk.jfr.EventType")));
  }

  @InterceptsJdkMethod({"jdk.jfr.EventType.isEnabled", "jdk.jfr.FlightRecorder.isInitialized"})
  boolean isEnabled() {
    return false;
  }
}
