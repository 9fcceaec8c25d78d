package dev.faultline.protocols.mapreduce.client;

import dev.faultline.flow.FlowHandle;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.blocks.client.FileSystemClient;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.mapreduce.JobOutcome;
import dev.faultline.protocols.mapreduce.JobPaths;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobSubmitted;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputRead;
import dev.faultline.protocols.mapreduce.MapReduceMessage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.JobReport;
import dev.faultline.protocols.mapreduce.MapReduceMessage.Storage;
import dev.faultline.protocols.mapreduce.MapReduceMessage.SubmitJob;
import dev.faultline.protocols.mapreduce.MapReduceMessage.ToClient;
import dev.faultline.protocols.mapreduce.client.JobsService.JobOutput;
import dev.faultline.protocols.mapreduce.client.JobsService.Submit;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Submits a job, polls the resource manager until the job ends, and lists its output. */
public final class JobClient implements Client<MapReduceMessage, Submit, JobOutput> {
  private final Context<MapReduceMessage> context;
  private final RpcClient<MapReduceMessage, Submit, JobReport> manager;
  private final FileSystemClient files;
  private @Nullable FlowHandle listing;

  public JobClient(Context<MapReduceMessage> context, MapReduceClusterSetup cluster) {
    this.context = context;
    this.files = new FileSystemClient(context.embed(Storage::new), cluster.storage());
    this.manager =
        new RpcClient<MapReduceMessage, Submit, JobReport>(
                context,
                List.of(cluster.resourceManager()),
                cluster.config().heartbeatInterval(),
                (request, operation) -> submission(request),
                JobReport.class,
                JobReport::request,
                report -> report)
            .timerName("job poll");
  }

  private SubmitJob submission(RequestId request) {
    context.report(new JobSubmitted(request));
    return new SubmitJob(request);
  }

  @Override
  public void start() {
    manager.start();
    files.start();
  }

  @Override
  public void invoke(Submit operation, Consumer<Outcome<JobOutput>> done) {
    if (listing != null) {
      listing.cancel();
    }
    manager.invoke(
        operation,
        outcome -> {
          if (outcome instanceof Outcome.Ok<JobReport>(JobReport report)) {
            onReport(report, done);
          }
        });
  }

  private void onReport(JobReport report, Consumer<Outcome<JobOutput>> done) {
    int job = report.master().job();
    if (report.outcome() == JobOutcome.SUCCEEDED) {
      listing =
          files.list(
              JobPaths.output(job),
              output -> {
                context.report(new OutputRead(job, output));
                done.accept(
                    new Outcome.Ok<>(
                        new JobOutput(
                            job,
                            output.size(),
                            output.stream().mapToLong(FileStatus::length).sum())));
              });
    } else if (report.outcome() == JobOutcome.MASTERS_LOST || report.master().attempt() > 1) {
      // A master that was declared lost may have committed the job, or may still do so.
      done.accept(new Outcome.Unknown<>());
    } else {
      done.accept(new Outcome.Failed<>("the job " + report.outcome().description()));
    }
  }

  @Override
  public void receive(NodeId from, MapReduceMessage message) {
    switch ((ToClient) message) {
      case JobReport report -> manager.receive(from, report);
      case Storage storage -> files.receive(from, storage.content());
    }
  }

  @Override
  public Record view() {
    return manager.view();
  }
}
