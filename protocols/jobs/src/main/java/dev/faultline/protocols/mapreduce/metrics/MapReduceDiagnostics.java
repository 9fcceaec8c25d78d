package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of the protocol {@code mapreduce}, without those of its block store. */
public final class MapReduceDiagnostics {
  public static final DiagnosticType CLOCK =
      new DiagnosticType(
          "mapreduce/clock",
          Kind.DIFFERENCE,
          "A clock jumps by enough to invalidate YARN's container tokens.");
  public static final DiagnosticType RESOURCE_MANAGER =
      new DiagnosticType(
          "mapreduce/resource-manager",
          Kind.DIFFERENCE,
          "A job went on while the resource manager was down or unreachable.");
  public static final DiagnosticType FAILURE_DETECTION =
      new DiagnosticType(
          "mapreduce/failure-detection",
          Kind.DIFFERENCE,
          "The loss of a worker or master was noticed sooner than in YARN.");
  public static final DiagnosticType FETCH_FAILURES =
      new DiagnosticType(
          "mapreduce/fetch-failures",
          Kind.DIFFERENCE,
          "Fetches failed in a way that delays or fails a job in Hadoop.");
  public static final DiagnosticType MASTER_HOST =
      new DiagnosticType(
          "mapreduce/master-host",
          Kind.DIFFERENCE,
          "A job's master outlived half of the workers or more.");
  public static final DiagnosticType TASK_OVERHEAD =
      new DiagnosticType(
          "mapreduce/task-overhead",
          Kind.DIFFERENCE,
          "Starting containers and merging spills would add a quarter or more to a job without `overhead`.");
  public static final DiagnosticType JOB_FAILED =
      new DiagnosticType(
          "mapreduce/job-failed",
          Kind.EXPLANATION,
          "A job failed; it gives the cause for the first one.");
  public static final DiagnosticType OUTPUT =
      new DiagnosticType(
          "mapreduce/output",
          Kind.EXPLANATION,
          "A job with a `job.function` other than the default finished; it gives the first records.");

  private MapReduceDiagnostics() {}
}
