package dev.faultline.protocols.stream;

/** Why an attempt of the job, or the tasks of one task manager, ended. */
public enum FailureCause {
  HEARTBEAT_TIMEOUT("a heartbeat timed out"),
  HEARTBEATS_REFUSED("heartbeat requests were refused"),
  TASK_MANAGER_RESTARTED("a task manager restarted"),
  TASK_MANAGER_STOPPED("a task manager shut down"),
  CONNECTION_LOST("a connection between task managers broke"),
  SINK_FAILED("a sink failed"),
  CHECKPOINTS_EXPIRED("too many checkpoints expired"),
  METADATA_LOST("the job's metadata is lost"),
  CANCELLED("the job manager cancelled the attempt"),
  SOURCE_FAILED(
      "a source without a stored offset reached no leader of a partition within default.api.timeout.ms");

  private final String words;

  FailureCause(String words) {
    this.words = words;
  }

  public String describe() {
    return words;
  }
}
