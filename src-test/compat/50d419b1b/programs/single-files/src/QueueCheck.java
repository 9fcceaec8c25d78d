import dev.faultline.check.ConsistencyModel;
import dev.faultline.histories.HistoryReader;
import dev.faultline.histories.HistoryRecorder;
import java.util.Queue;
import java.util.stream.IntStream;

class QueueCheck {
  static void check(Queue<Integer> queue) {
    HistoryRecorder recorder = HistoryReader.of("queue").strict().recorder();
    IntStream.range(0, 100).parallel().forEach(process -> {
      HistoryRecorder.Call enqueue = recorder.invoke(process, "enqueue", process);
      queue.add(process);
      enqueue.ok();
      HistoryRecorder.Call dequeue = recorder.invoke(process, "dequeue", null);
      dequeue.ok(queue.poll());
    });
    recorder.history().assertSatisfies(ConsistencyModel.LINEARIZABLE);
  }
}
