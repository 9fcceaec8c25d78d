package dev.faultline.program.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.wire.CallWatch;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ResponseBatch;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WorkerCommand;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StreamingProcessHostTest {

  private static final long FAILING_TIME = 3;

  @Test
  void theResponsesBeforeAFailureOfTheWorkerAreSent() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StreamingProcessHost host =
        new StreamingProcessHost(
            new WorkerCommand.RunAhead(1, "", List.of(), Long.MAX_VALUE),
            StreamingProcessHostTest::handle,
            new CommandPipe(InputStream.nullInputStream(), out));

    LongStream.rangeClosed(1, FAILING_TIME + 1).forEach(time -> host.call(wake(time)));

    assertThatThrownBy(() -> host.finish(Optional.empty())).hasRootCauseMessage("a defect");
    List<ResponseBatch> batches = decode(out.toByteArray());
    assertThat(batches).noneMatch(ResponseBatch::isLast);
    assertThat(batches)
        .flatMap(ResponseBatch::requests)
        .containsExactly(wake(1).digest(), wake(2).digest());
  }

  private static WorkerResponse handle(WorkerRequest request) {
    if (request.nanoTime() == FAILING_TIME) {
      throw new IllegalStateException("a defect");
    }
    return WorkerResponse.IDLE;
  }

  private static WorkerRequest wake(long time) {
    return new WorkerRequest(1, time, 0, 0, false, CallWatch.NONE, new ProcessInputEvent.Wake());
  }

  private static List<ResponseBatch> decode(byte[] frames) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(frames));
    WireDecoder decoder = new WireDecoder(ResponseBatch.class.getClassLoader());
    List<ResponseBatch> batches = new ArrayList<>();
    while (in.available() > 0) {
      batches.add((ResponseBatch) decoder.readFrame(in, System.err));
    }
    return batches;
  }
}
