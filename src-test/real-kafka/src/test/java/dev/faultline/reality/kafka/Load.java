package dev.faultline.reality.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.IntegerSerializer;

/** A producer with default settings that sends numbered records to the partitions in turn. */
final class Load implements AutoCloseable {
  static final int RECORDS_PER_SECOND = 50;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Queue<Event> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicInteger sent = new AtomicInteger();
  private final KafkaProducer<Integer, Integer> producer;
  private final Future<?> sending;

  Load(Cluster cluster, String topic, int partitions) {
    producer =
        new KafkaProducer<>(
            cluster.clientConfig(), new IntegerSerializer(), new IntegerSerializer());
    // A new partition's leader may refuse the first batch and accept the second. The first is then
    // out of sequence and is retried until it expires, so the first records are sent alone.
    for (int partition = 0; partition < partitions; partition++) {
      send(topic, partitions);
    }
    producer.flush();
    sending =
        timer.scheduleAtFixedRate(
            () -> send(topic, partitions), 0, 1000 / RECORDS_PER_SECOND, TimeUnit.MILLISECONDS);
  }

  private void send(String topic, int partitions) {
    int number = sent.getAndIncrement();
    producer.send(
        new ProducerRecord<>(topic, number % partitions, null, number),
        (metadata, error) -> {
          if (error == null) {
            acknowledged.add(Event.now(number));
          }
        });
  }

  /** Waits until a record that is yet to be sent is acknowledged. */
  void awaitProgress() throws Exception {
    int next = sent.get();
    Wait.until("writes succeed", () -> acknowledgedFrom(next) > 0);
  }

  long acknowledgedFrom(int number) {
    return acknowledged.stream().filter(each -> each.number() >= number).count();
  }

  /** Stops sending, waits for the outcome of every record and returns the acknowledgements. */
  List<Event> finish() {
    if (sending.isDone()) {
      throw new IllegalStateException("the producer stopped early", sending.exceptionNow());
    }
    timer.close();
    producer.flush();
    return List.copyOf(acknowledged);
  }

  int sent() {
    return sent.get();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    producer.close(Duration.ZERO);
  }
}
