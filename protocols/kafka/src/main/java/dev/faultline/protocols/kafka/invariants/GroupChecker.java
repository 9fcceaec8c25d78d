package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kafka.KafkaFact.Assigned;
import dev.faultline.protocols.kafka.KafkaFact.GroupFact;
import dev.faultline.protocols.kafka.KafkaFact.PositionReset;
import dev.faultline.protocols.kafka.KafkaFact.Processed;
import dev.faultline.protocols.kafka.KafkaFact.Resumed;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.GroupPlan;
import dev.faultline.protocols.kafka.history.RecordSet;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.CommittedOffset;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.log.LogRecord.GroupMetadata;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks what one group owns, reads and commits. */
final class GroupChecker {
  private final class Progress {
    final PartitionChecker log;
    final Map<Integer, Sighting> owners = new HashMap<>();

    /** For each offset that was committed, the generation in which the next commit replaced it. */
    final Map<Long, Integer> replacedIn = new HashMap<>();

    long committed;

    /** The latest generation whose owner has read the committed offset. */
    int resumedIn;

    /** The generation since which each current owner has had the partition. */
    final Map<NodeId, Integer> ownedSince = new HashMap<>();

    /** Every record before this offset has been processed, or deleted by retention. */
    long processed;

    /** Every record before this offset has been found in the output topic, or was deleted. */
    long written;

    Progress(PartitionChecker log) {
      this.log = log;
    }

    long next(long offset) {
      return log.nextRecord(offset, readsCommitted);
    }
  }

  private final GroupPlan group;
  private final boolean readsCommitted;
  private final Findings findings;
  private final TransactionChecker transactions;
  private final PartitionChecker offsets;
  private final List<PartitionChecker> outputs;
  private final RecordSet outputRecords;
  private final List<Progress> partitions;
  private final Map<Integer, Long> generationStarts = new HashMap<>();
  private int generation;

  GroupChecker(
      GroupPlan group,
      List<PartitionChecker> inputs,
      PartitionChecker offsets,
      List<PartitionChecker> outputs,
      RecordSet outputRecords,
      TransactionChecker transactions,
      Findings findings) {
    this.group = group;
    this.readsCommitted = group.consumer().readsCommitted();
    this.findings = findings;
    this.transactions = transactions;
    this.offsets = offsets;
    this.outputs = outputs;
    this.outputRecords = outputRecords;
    this.partitions = inputs.stream().map(Progress::new).toList();
  }

  void on(GroupFact fact, Verdicts verdicts) {
    if (fact instanceof Processed records) {
      processed(progress(records.partition()), records);
    } else if (fact instanceof Assigned assignment) {
      Set<TopicPartition> owned = Set.copyOf(assignment.partitions());
      for (Progress each : partitions) {
        if (owned.contains(each.log.partition)) {
          assigned(each.log.partition, assignment.generation(), verdicts.sighting());
        } else {
          each.ownedSince.remove(verdicts.sighting().node());
        }
      }
    } else if (fact instanceof Resumed resumed) {
      resumed(resumed, verdicts.sighting().node());
    } else if (fact instanceof PositionReset reset) {
      Progress progress = progress(reset.partition());
      if (reset.from() < progress.log.replication.logStartOffset) {
        progress.processed = Math.max(progress.processed, reset.to());
        progress.written = Math.max(progress.written, reset.to());
      }
    }
  }

  private void assigned(TopicPartition partition, int generation, Sighting sighting) {
    progress(partition).ownedSince.merge(sighting.node(), generation, Math::min);
    Sighting other = progress(partition).owners.put(generation, sighting);
    if (other != null && !other.node().equals(sighting.node()) && offsets.isIntact()) {
      findings.add(
          Property.ONE_OWNER_PER_GENERATION,
          other,
          other.node()
              + " and "
              + sighting.node()
              + " both own "
              + partition
              + " in generation "
              + generation);
    }
  }

  /** A response can be delayed, but has every commit from before the owner's generation. */
  private void resumed(Resumed resumed, NodeId owner) {
    Progress progress = progress(resumed.partition());
    int since = progress.ownedSince.getOrDefault(owner, 0);
    progress.resumedIn = Math.max(progress.resumedIn, since);
    boolean isCurrent =
        resumed.offset() == progress.committed
            || progress.replacedIn.getOrDefault(resumed.offset(), -1) >= since;
    if (offsets.isIntact() && !isCurrent) {
      findings.add(
          Property.RESUMES_AT_COMMITTED_OFFSET,
          owner
              + " resumed "
              + resumed.partition()
              + " at offset "
              + resumed.offset()
              + ", but "
              + group.name()
              + " had committed "
              + progress.committed);
    }
    if (group.async()) {
      progress.processed = Math.max(progress.processed, resumed.offset());
    }
  }

  private void processed(Progress progress, Processed records) {
    PartitionChecker log = progress.log;
    if (log.isIntact()
        && !(log.isCommitted(records.end())
            && records.from() < log.readableEnd(readsCommitted)
            && progress.next(records.from()) == records.from())) {
      findings.add(
          Property.READS_ARE_COMMITTED,
          group.name()
              + " read offset "
              + records.from()
              + " of "
              + records.partition()
              + ", which is uncommitted or aborted");
    }
    checkProcessedBefore(progress, records.from(), " reached");
    progress.processed = Math.max(progress.processed, records.end().offset());
  }

  /** Checks a record of the offsets topic as it takes effect; it was written at {@code at}. */
  void committed(LogRecord record, long at) {
    if (record instanceof GroupMetadata metadata) {
      generation = metadata.generation();
      generationStarts.putIfAbsent(generation, at);
      checkDisjoint(metadata);
    } else if (record instanceof CommittedOffset offset) {
      Progress progress = progress(offset.partition());
      if (at < generationStarts.getOrDefault(progress.resumedIn, 0L)) {
        findings.add(
            Property.RESUMES_AT_COMMITTED_OFFSET,
            "a new owner resumed "
                + offset.partition()
                + " while a transaction was about to commit its offset");
      }
      progress.replacedIn.put(progress.committed, generation);
      progress.committed = offset.offset();
      checkProcessedBefore(progress, offset.offset(), " committed");
    }
  }

  private void checkDisjoint(GroupMetadata metadata) {
    Set<TopicPartition> held = new HashSet<>();
    metadata.members().stream()
        .flatMap(member -> Stream.concat(member.assigned().stream(), member.revoking().stream()))
        .filter(partition -> !held.add(partition))
        .findFirst()
        .ifPresent(partition ->
            findings.add(
                Property.ONE_OWNER_PER_GENERATION,
                partition + " was assigned before its previous owner had released it"));
  }

  private void checkProcessedBefore(Progress progress, long offset, String verb) {
    if (offset > progress.processed
        && !group.async()
        && progress.log.isIntact()
        && progress.next(progress.processed) < offset) {
      findings.add(
          Property.AT_LEAST_ONCE,
          group.name()
              + verb
              + " offset "
              + offset
              + " of "
              + progress.log.partition
              + " without having processed offset "
              + progress.next(progress.processed));
    }
  }

  void checkCaughtUp() {
    // An open transaction in the offsets topic blocks new owners, and is reported by itself.
    if (!(group.async() || Promises.finishesPollsInTime(group))
        || (group.exactlyOnce() && !offsets.isIntact())
        || offsets.hasOpenTransaction()) {
      return;
    }
    for (Progress progress : partitions) {
      long end = progress.log.isIntact() ? progress.log.readableEnd(readsCommitted) : 0;
      if (progress.next(progress.processed) < end) {
        findings.add(
            Property.CATCHES_UP,
            group.name()
                + " never processed offset "
                + progress.next(progress.processed)
                + " of "
                + progress.log.partition);
      } else if (promisesOutputs()) {
        checkOutputs(progress, end);
      }
    }
  }

  private boolean promisesOutputs() {
    return !outputs.isEmpty()
        && group.producer().acks() == Acks.ALL
        && outputs.stream().allMatch(PartitionChecker::isIntact)
        && (!group.exactlyOnce() || transactions.arePromised());
  }

  private void checkOutputs(Progress progress, long end) {
    for (long offset = progress.next(progress.written);
        offset < end;
        offset = progress.next(progress.written)) {
      if (!outputRecords.contains(new Data(progress.log.partition.id(), Math.toIntExact(offset)))) {
        findings.add(
            Property.CATCHES_UP,
            group.name()
                + " wrote no output for offset "
                + offset
                + " of "
                + progress.log.partition);
        return;
      }
      progress.written = offset + 1;
    }
  }

  private Progress progress(TopicPartition partition) {
    return partitions.get(partition.id() - partitions.getFirst().log.partition.id());
  }
}
