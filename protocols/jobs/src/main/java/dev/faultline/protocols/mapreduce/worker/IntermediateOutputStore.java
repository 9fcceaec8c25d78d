package dev.faultline.protocols.mapreduce.worker;

import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchRequest;
import dev.faultline.protocols.mapreduce.MapReduceMessage.FetchResponse;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.KeyValue;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.TaskOutput;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The intermediate outputs of the current job on one worker. They do not survive a restart. */
final class IntermediateOutputStore {
  private final JobPlan plan;
  private final Map<Integer, TaskOutput> byTask = new LinkedHashMap<>();
  private int job;

  IntermediateOutputStore(JobPlan plan) {
    this.plan = plan;
  }

  /** Deletes the outputs of any other job. */
  void retainJob(int number) {
    if (job != number) {
      job = number;
      byTask.clear();
    }
  }

  void put(int task, TaskOutput output) {
    byTask.put(task, output);
  }

  List<Integer> tasks() {
    return List.copyOf(byTask.keySet());
  }

  FetchResponse serve(FetchRequest request) {
    AttemptId reader = request.reader();
    Stage stage = plan.stageOf(reader.task());
    List<KeyValue> records = new ArrayList<>();
    for (Integer task : request.tasks()) {
      TaskOutput output = byTask.get(task);
      if (output == null || reader.master().job() != job) {
        return FetchResponse.notFound(request);
      }
      output.addTo(records, stage, reader.task() - stage.firstTask());
    }
    return new FetchResponse(reader, request.fetch(), true, records);
  }
}
