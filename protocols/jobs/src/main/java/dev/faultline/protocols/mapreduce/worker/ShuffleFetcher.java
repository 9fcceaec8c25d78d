package dev.faultline.protocols.mapreduce.worker;

import dev.faultline.flow.BulkTransfer;
import dev.faultline.flow.FlowHandle;
import dev.faultline.flow.NodeHardwareModel;
import dev.faultline.node.Context;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchRepeated;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchStarted;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchRequest;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchResponse;
import dev.faultline.protocols.mapreduce.OutputLocation;
import dev.faultline.protocols.mapreduce.job.KeyValue;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the input of an attempt from the workers that have it. One fetch takes all known outputs
 * of one worker. The master's heartbeats drive its retries and timeouts, so it needs no timer.
 */
final class ShuffleFetcher implements FlowHandle {
  /** A worker that has outputs to fetch. It is in one of the lists ready, fetches and delayed. */
  private static final class Source {
    final int index;
    final List<Integer> tasks = new ArrayList<>(2);
    int failures;
    long retryAt;

    Source(int index) {
      this.index = index;
    }
  }

  private static final class Fetch {
    final Source source;
    final FetchRequest request;
    final long startedAt;

    /** Null until the source has responded. */
    @Nullable FlowHandle transfer;

    Fetch(Source source, FetchRequest request, long startedAt) {
      this.source = source;
      this.request = request;
      this.startedAt = startedAt;
    }
  }

  private final Context<MapReduceMessage> context;
  private final MapReduceClusterSetup cluster;
  private final NodeHardwareModel hardware;
  private final AttemptId reader;
  private final Stage stage;
  private final int inputs;
  private final ObjIntConsumer<List<KeyValue>> done;

  /** By the index of the worker. */
  private final @Nullable Source[] sources;

  private final List<Source> ready = new ArrayList<>();
  private final List<Fetch> fetches = new ArrayList<>();
  private final List<Source> delayed = new ArrayList<>();
  private final BitSet fetched = new BitSet();
  private final List<KeyValue> records = new ArrayList<>();
  private final List<OutputLocation> failures = new ArrayList<>();
  private int fetchedOutputs;
  private int knownLocations;
  private int requests;

  /**
   * Creates a shuffle that passes its records, in the order of arrival, and the number of outputs
   * to {@code done}.
   */
  ShuffleFetcher(
      Context<MapReduceMessage> context,
      MapReduceClusterSetup cluster,
      NodeHardwareModel hardware,
      AttemptId reader,
      ObjIntConsumer<List<KeyValue>> done) {
    this.context = context;
    this.cluster = cluster;
    this.hardware = hardware;
    this.reader = reader;
    this.stage = cluster.plan().stageOf(reader.task());
    this.inputs =
        stage.dependency() == StageDependency.SHUFFLE
            ? stage.parents().stream().mapToInt(Stage::tasks).sum()
            : stage.parents().size();
    this.done = done;
    this.sources = new Source[cluster.workers().size()];
  }

  int knownLocations() {
    return knownLocations;
  }

  List<OutputLocation> failures() {
    return failures;
  }

  /** Takes the part of the master's log of locations that begins at {@code first}. */
  void update(int first, List<OutputLocation> locations) {
    for (; knownLocations < first + locations.size(); knownLocations++) {
      OutputLocation location = locations.get(knownLocations - first);
      if (fetched.get(location.task())) {
        continue;
      }
      if (location.worker() == OutputLocation.LOST) {
        forget(location.task());
      } else {
        source(location.worker()).tasks.add(location.task());
      }
    }
    retry(context.nanoTime());
    startFetches();
  }

  private Source source(int index) {
    Source source = sources[index];
    if (source == null) {
      source = new Source(index);
      sources[index] = source;
      ready.add(source);
    }
    return source;
  }

  /**
   * Also cancels a fetch of the output, which could otherwise arrive from both its old and its new
   * location.
   */
  private void forget(Integer task) {
    for (Fetch fetch : List.copyOf(fetches)) {
      if (fetch.request.tasks().contains(task)) {
        abort(fetch);
        ready.add(fetch.source);
      }
      fetch.source.tasks.remove(/* element */ task);
    }
    ready.forEach(source -> source.tasks.remove(/* element */ task));
    delayed.forEach(source -> source.tasks.remove(/* element */ task));
  }

  private void retry(long now) {
    for (int i = fetches.size() - 1; i >= 0; i--) {
      Fetch fetch = fetches.get(i);
      if (fetch.transfer != null) {
        continue;
      }
      if (now - fetch.startedAt >= cluster.hadoop().fetchTimeout().toNanos()) {
        fail(fetch);
      } else {
        context.report(new FetchRepeated(reader, now - fetch.startedAt));
        context.send(nodeOf(fetch), fetch.request);
      }
    }
    for (int i = delayed.size() - 1; i >= 0; i--) {
      if (now - delayed.get(i).retryAt >= 0) {
        ready.add(delayed.remove(i));
      }
    }
  }

  /** Takes sources at random, so that the reduces do not all fetch from the same worker. */
  private void startFetches() {
    while (!ready.isEmpty() && fetches.size() < cluster.hadoop().parallelCopies()) {
      Collections.swap(ready, context.random().nextInt(ready.size()), ready.size() - 1);
      Source source = ready.removeLast();
      if (source.tasks.isEmpty()) {
        sources[source.index] = null;
        continue;
      }
      Fetch fetch =
          new Fetch(source, new FetchRequest(reader, ++requests, source.tasks), context.nanoTime());
      source.tasks.clear();
      fetches.add(fetch);
      context.report(new FetchStarted(reader, nodeOf(fetch)));
      context.send(nodeOf(fetch), fetch.request);
    }
  }

  void onResponse(FetchResponse response) {
    for (Fetch fetch : fetches) {
      if (fetch.request.fetch() == response.fetch() && fetch.transfer == null) {
        if (response.found()) {
          transfer(fetch, response.records());
        } else {
          onFailure(fetch);
        }
        return;
      }
    }
  }

  private void transfer(Fetch fetch, List<KeyValue> content) {
    long bytes = 0;
    for (int task : fetch.request.tasks()) {
      bytes += stage.bytesFrom(cluster.plan().stageOf(task));
    }
    BulkTransfer transfer = BulkTransfer.read(nodeOf(fetch), context.self(), bytes);
    fetch.transfer =
        hardware.transfer(
            transfer,
            cluster.hadoop().fetchTimeout().toNanos(),
            () -> onTransferred(fetch, content, transfer.bytes()),
            node -> onFailure(fetch));
  }

  private void onTransferred(Fetch fetch, List<KeyValue> content, long bytes) {
    List<Integer> tasks = fetch.request.tasks();
    context.report(new FetchEnded(reader, nodeOf(fetch), tasks.size(), bytes));
    fetches.remove(fetch);
    fetch.source.failures = 0;
    if (fetch.source.tasks.isEmpty()) {
      sources[fetch.source.index] = null;
    } else {
      ready.add(fetch.source);
    }
    records.addAll(content);
    for (int task : tasks) {
      fetched.set(task);
    }
    fetchedOutputs += tasks.size();
    if (fetchedOutputs < inputs) {
      startFetches();
    } else {
      done.accept(records, fetchedOutputs);
    }
  }

  private void onFailure(Fetch fetch) {
    fail(fetch);
    startFetches();
  }

  private void fail(Fetch fetch) {
    Source source = fetch.source;
    abort(fetch);
    context.report(new FetchFailed(reader, nodeOf(fetch), fetch.request.tasks()));
    fetch.request.tasks().forEach(task -> failures.add(new OutputLocation(task, source.index)));
    source.retryAt =
        context.nanoTime() + cluster.rules().fetchDelayNanos(cluster.hadoop(), ++source.failures);
    delayed.add(source);
  }

  private void abort(Fetch fetch) {
    context.report(new FetchEnded(reader, nodeOf(fetch), 0, 0));
    fetches.remove(fetch);
    fetch.source.tasks.addAll(fetch.request.tasks());
    if (fetch.transfer != null) {
      fetch.transfer.cancel();
    }
  }

  private NodeId nodeOf(Fetch fetch) {
    return cluster.workers().get(fetch.source.index);
  }

  @Override
  public double progress() {
    double outputs = fetchedOutputs;
    for (Fetch fetch : fetches) {
      if (fetch.transfer != null) {
        outputs += fetch.transfer.progress() * fetch.request.tasks().size();
      }
    }
    return outputs / inputs;
  }

  @Override
  public void cancel() {
    for (Fetch fetch : fetches) {
      if (fetch.transfer != null) {
        fetch.transfer.cancel();
      }
    }
  }
}
