package dev.faultline.program.launcher;

import dev.faultline.program.wire.Decoder;
import dev.faultline.program.wire.Encoder;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.Output;
import dev.faultline.program.wire.Request;
import dev.faultline.program.wire.Response;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;

/** The connection to one worker JVM. */
final class Worker {

  private final Process process;
  private final DataInputStream responses;
  private final Encoder encoder = new Encoder();
  private final Decoder decoder = new Decoder(Worker.class.getClassLoader());
  private volatile boolean isHealthy = true;

  Worker(ProcessBuilder command) throws IOException {
    this.process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    this.responses = new DataInputStream(process.getInputStream());
  }

  /** Sends a request and waits for its response. The death of the JVM is a failure of the guest. */
  synchronized Response call(Request request) {
    try {
      encoder.writeFrame(request, process.getOutputStream());
      Response response = (Response) decoder.readFrame(responses);
      if (response.outputs().contains(new Output.Leak())) {
        isHealthy = false;
      }
      return response;
    } catch (IOException e) {
      isHealthy = false;
      return new Response(
          List.of(new Output.Fail(FailureKind.EXIT, "killed its JVM", "")), Response.NEVER);
    }
  }

  boolean isHealthy() {
    return isHealthy;
  }

  void close() {
    process.destroyForcibly();
  }
}
