package dev.faultline.protocols.coordination.service;

import dev.faultline.history.Counted;
import dev.faultline.history.OperationClass;
import dev.faultline.protocols.coordination.Response;
import java.util.List;

/** The results of the service {@code tree}. */
public sealed interface TreeResult extends Counted {
  @Override
  default String countedAs() {
    return "done";
  }

  /** The result of an operation on entries. */
  record Answered(Response response) implements TreeResult {
    @Override
    public String countedAs() {
      return response instanceof Response.Refused ? "refused" : "done";
    }

    @Override
    public OperationClass operationClass() {
      return response instanceof Response.Refused
          ? OperationClass.REFUSED
          : OperationClass.SUCCEEDED;
    }
  }

  /** The candidate was elected, and stayed the leader until its work was done. */
  record Led(long epoch) implements TreeResult {}

  /** The candidate was elected, but stopped early because its session may have expired. */
  record Deposed(long epoch) implements TreeResult {
    @Override
    public String countedAs() {
      return "deposed";
    }

    @Override
    public OperationClass operationClass() {
      return OperationClass.FAILED;
    }
  }

  /** The client has passed the barrier, or has joined or left the group. */
  record Done() implements TreeResult {}

  /** The members of a group, in the order in which they joined. */
  record Group(List<String> members) implements TreeResult {
    public Group {
      members = List.copyOf(members);
    }
  }
}
