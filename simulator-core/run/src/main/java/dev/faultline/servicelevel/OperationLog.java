package dev.faultline.servicelevel;

import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricSubject;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The operations of a fault phase that count for availability, in columns. Beyond {@link #CAPACITY}
 * it keeps a sample. Successes and losses are sampled separately, so that rare losses are all kept.
 */
public final class OperationLog {
  /** The number of operations that are kept, in about 35 MB. */
  public static final int CAPACITY = 1 << 20;

  private static final int FIRST_CAPACITY = 128;

  /**
   * Most runs of a campaign are shorter and never analysed, so they never encode attributes. Later
   * rows are encoded at once, while they are in the CPU cache.
   */
  private static final int MAX_UNENCODED = 16_384;

  private final OperationDictionary dictionary;
  private final int capacity;
  private final Stratum successes = new Stratum();
  private final Stratum losses = new Stratum();
  private long[] scheduled = new long[FIRST_CAPACITY];
  private long[] started = new long[FIRST_CAPACITY];
  private long[] ended = new long[FIRST_CAPACITY];
  private int[] attributes = new int[FIRST_CAPACITY];
  private NodeId[] clients = new NodeId[FIRST_CAPACITY];
  private short[] outcomes = new short[FIRST_CAPACITY];
  private int size;

  /** When the first operation was scheduled that the end of the run left out of the figures. */
  private long censoredFrom = OperationTable.NEVER;

  /** The attributes of the last rows. */
  private final List<Unencoded> unencoded = new ArrayList<>();

  private record Unencoded(Object kind, List<MetricSubject> parts) {}

  private static final class Stratum {
    private long added;
    private int kept;

    /** One in this many operations is kept. */
    private long stride = 1;

    /** The number of random decisions so far, which keys the next one. */
    private long draws;

    boolean keepsOneIn(long oneIn) {
      return oneIn == 1 || Math.floorMod(Hash.mix(++draws), oneIn) == 0;
    }

    double weight() {
      return kept == 0 ? 1 : (double) added / kept;
    }
  }

  public OperationLog(OperationDictionary dictionary) {
    this(dictionary, CAPACITY);
  }

  OperationLog(OperationDictionary dictionary, int capacity) {
    this.dictionary = dictionary;
    this.capacity = capacity;
  }

  /**
   * Adds an operation, unless it does not count for availability. All must be added before the log
   * is analysed.
   *
   * @param wasSent whether it left its client's queue
   */
  public void add(LedgerEntry entry, boolean wasSent, OperationLabels labels) {
    if (!entry.counted()) {
      if (entry.cutOffAfter().isPresent()) {
        censoredFrom = Math.min(censoredFrom, entry.operation().intended());
      }
      return;
    }
    Operation operation = entry.operation();
    Stratum stratum = entry.succeeded() ? successes : losses;
    stratum.added++;
    makeRoom();
    if (stratum.keepsOneIn(stratum.stride)) {
      stratum.kept++;
      scheduled[size] = operation.intended();
      started[size] = operation.invoked();
      ended[size] = operation.completed();
      clients[size] = operation.client();
      unencoded.add(
          new Unencoded(OperationDictionary.kindKey(operation.operation()), labels.subjects()));
      outcomes[size++] =
          (short)
              (entry.succeeded()
                  ? OperationDictionary.SUCCESS
                  : dictionary.encodeLoss(entry, wasSent, labels.lastError()));
    }
  }

  private void encodeAttributes() {
    int row = size - unencoded.size();
    for (Unencoded each : unencoded) {
      attributes[row] = dictionary.encodeAttributes(each.kind, clients[row], each.parts);
      row++;
    }
    unencoded.clear();
  }

  private void makeRoom() {
    if (size >= MAX_UNENCODED || size == capacity) {
      encodeAttributes();
    }
    while (size == capacity) {
      halve(successes.kept >= losses.kept ? successes : losses);
    }
    if (size == scheduled.length) {
      started = Arrays.copyOf(started, 2 * size);
      ended = Arrays.copyOf(ended, 2 * size);
      attributes = Arrays.copyOf(attributes, 2 * size);
      clients = Arrays.copyOf(clients, 2 * size);
      outcomes = Arrays.copyOf(outcomes, 2 * size);
      // Last, because a run still adds its open operations after an OutOfMemoryError in a handler.
      scheduled = Arrays.copyOf(scheduled, 2 * size);
    }
  }

  private void halve(Stratum stratum) {
    stratum.stride *= 2;
    int kept = 0;
    for (int i = 0; i < size; i++) {
      boolean isSuccess = outcomes[i] == OperationDictionary.SUCCESS;
      if (isSuccess != (stratum == successes) || stratum.keepsOneIn(2)) {
        copy(i, kept++);
      } else {
        stratum.kept--;
      }
    }
    size = kept;
  }

  private void copy(int from, int to) {
    scheduled[to] = scheduled[from];
    started[to] = started[from];
    ended[to] = ended[from];
    attributes[to] = attributes[from];
    clients[to] = clients[from];
    outcomes[to] = outcomes[from];
  }

  /** Returns a copy of the operations in order of their scheduled time. */
  OperationTable sorted(List<FaultSpan> faults) {
    encodeAttributes();
    Map<NodeId, MetricSubject> sides =
        ClientSides.of(faults, Arrays.asList(clients).subList(0, size), dictionary::locality);
    long[] times = Arrays.copyOf(scheduled, size);
    Arrays.sort(times);
    int[] targets = new int[size];
    int[] ties = new int[size];
    for (int i = 0; i < size; i++) {
      long time = scheduled[i];
      int first = BinarySearch.countWhile(size, row -> times[row] < time);
      targets[i] = first + ties[first]++;
    }
    int[] sortedAttributes = new int[size];
    short[] sortedOutcomes = new short[size];
    for (int i = 0; i < size; i++) {
      MetricSubject side = sides.get(clients[i]);
      sortedAttributes[targets[i]] =
          side == null ? attributes[i] : dictionary.withPart(attributes[i], side);
      sortedOutcomes[targets[i]] = outcomes[i];
    }
    return new OperationTable(
        dictionary,
        times,
        permuted(started, targets),
        permuted(ended, targets),
        sortedAttributes,
        sortedOutcomes,
        successes.weight(),
        losses.weight(),
        censoredFrom);
  }

  private static long[] permuted(long[] column, int[] targets) {
    long[] sorted = new long[targets.length];
    for (int i = 0; i < targets.length; i++) {
      sorted[targets[i]] = column[i];
    }
    return sorted;
  }
}
