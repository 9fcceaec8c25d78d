package dev.faultline.protocols.stream.metrics;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of the protocol {@code stream}, without those of its Kafka cluster. */
public final class StreamDiagnostics {
  public static final DiagnosticType HIGH_AVAILABILITY =
      new DiagnosticType(
          "stream/high-availability",
          Kind.DIFFERENCE,
          "A fault can stop the job manager, and high availability is not enabled.");
  public static final DiagnosticType LEADER_LEASE =
      new DiagnosticType(
          "stream/leader-lease",
          Kind.DIFFERENCE,
          "The job manager pauses or restarts, and Flink would lose or wait for its lease.");
  public static final DiagnosticType TASK_MANAGER_ID =
      new DiagnosticType(
          "stream/task-manager-id",
          Kind.DIFFERENCE,
          "A task manager restarts before its heartbeats fail, and no fixed id is stated.");
  public static final DiagnosticType SLOT_TIMEOUT =
      new DiagnosticType(
          "stream/slot-timeout",
          Kind.DIFFERENCE,
          "Restarts are limited, and a task manager stays down for over 5 min.");
  public static final DiagnosticType REGISTRATION_TIMEOUT =
      new DiagnosticType(
          "stream/registration-timeout",
          Kind.DIFFERENCE,
          "A task manager returned after 5 min without a job manager.");
  public static final DiagnosticType MAX_BLOCK =
      new DiagnosticType(
          "stream/max-block",
          Kind.DIFFERENCE,
          "A sink waited for longer than `max.block.ms` to initialize a producer.");
  public static final DiagnosticType PARTITION_DISCOVERY =
      new DiagnosticType(
          "stream/partition-discovery", Kind.DIFFERENCE, "All brokers were down for a minute.");
  public static final DiagnosticType STARTING_OFFSETS =
      new DiagnosticType(
          "stream/starting-offsets",
          Kind.DIFFERENCE,
          "A job without checkpoints restarted, and read all input again.");
  public static final DiagnosticType FLOATING_BUFFERS =
      new DiagnosticType(
          "stream/floating-buffers",
          Kind.DIFFERENCE,
          "A barrier waited behind a full channel, which is longer in Flink.");
  public static final DiagnosticType SLIDING_WINDOWS =
      new DiagnosticType(
          "stream/sliding-windows",
          Kind.DIFFERENCE,
          "A busy subtask took `processingTime` once for several windows.");
  public static final DiagnosticType STATE_SIZE =
      new DiagnosticType(
          "stream/state-size",
          Kind.DIFFERENCE,
          "Windows piled up, which would lengthen Flink's checkpoints.");
  public static final DiagnosticType ZERO_COST =
      new DiagnosticType(
          "stream/zero-cost",
          Kind.WEAK_EVIDENCE,
          "`processingTime` or `uploadTime` is 0, and the result depends on it.");
  public static final DiagnosticType UNMEASURED_EXPIRIES =
      new DiagnosticType(
          "stream/unmeasured-expiries",
          Kind.WEAK_EVIDENCE,
          "Checkpoints expired outside the measured period.");
  public static final DiagnosticType JOB_FAILED =
      new DiagnosticType(
          "stream/job-failed", Kind.EXPLANATION, "The job failed; there is one for each cause.");
  public static final DiagnosticType PERMANENT_FAILURE =
      new DiagnosticType(
          "stream/permanent-failure", Kind.EXPLANATION, "The job failed and did not restart.");
  public static final DiagnosticType INPUT_LOST =
      new DiagnosticType(
          "stream/input-lost",
          Kind.EXPLANATION,
          "Kafka lost or deleted records that the job needed.");
  public static final DiagnosticType GUARANTEE =
      new DiagnosticType(
          "stream/guarantee",
          Kind.EXPLANATION,
          "Results were lost or repeated, or records counted twice; it says what the settings allow.");
  public static final DiagnosticType INPUT_FIGURES =
      new DiagnosticType(
          "stream/input-figures",
          Kind.EXPLANATION,
          "The job failed or had a problem, which the latency and availability of its input do not show.");

  private StreamDiagnostics() {}
}
