package dev.faultline.protocols.mapreduce.config;

/** The keys of MapReduce and YARN, separated by white space. */
final class HadoopConfigKeys {
  /**
   * From mapred-default.xml and yarn-default.xml of Hadoop 3.5.0; a namespace without simulated
   * keys is a prefix.
   */
  static final String ALL =
      """
      mapreduce.admin.user.env mapreduce.app-submission.cross-platform mapreduce.application.*
      mapreduce.client.* mapreduce.cluster.* mapreduce.fileoutputcommitter.*
      mapreduce.framework.name mapreduce.ifile.* mapreduce.input.* mapreduce.job.acl-modify-job
      mapreduce.job.acl-view-job mapreduce.job.am.node-label-expression mapreduce.job.cache.*
      mapreduce.job.classloader mapreduce.job.classloader.system.classes
      mapreduce.job.committer.setup.cleanup.needed mapreduce.job.complete.cancel.delegation.tokens
      mapreduce.job.counters.max mapreduce.job.dfs.storage.capacity.kill-limit-exceed
      mapreduce.job.emit-timeline-data mapreduce.job.encrypted-intermediate-data
      mapreduce.job.encrypted-intermediate-data-key-size-bits
      mapreduce.job.encrypted-intermediate-data.buffer.kb mapreduce.job.end-notification.*
      mapreduce.job.finish-when-all-reducers-done mapreduce.job.hdfs-servers
      mapreduce.job.heap.memory-mb.ratio mapreduce.job.local-fs.*
      mapreduce.job.log4j-properties-file mapreduce.job.map.output.collector.class
      mapreduce.job.maps mapreduce.job.max.map mapreduce.job.max.split.locations
      mapreduce.job.maxtaskfailures.per.tracker mapreduce.job.name
      mapreduce.job.node-label-expression mapreduce.job.queuename mapreduce.job.redacted-properties
      mapreduce.job.reduce.shuffle.consumer.plugin.class mapreduce.job.reducer.preempt.delay.sec
      mapreduce.job.reducer.unconditional-preempt.delay.sec mapreduce.job.running.*
      mapreduce.job.send-token-conf mapreduce.job.sharedcache.mode mapreduce.job.skip.outdir
      mapreduce.job.split.metainfo.maxsize mapreduce.job.tags mapreduce.job.token.*
      mapreduce.job.ubertask.* mapreduce.jobhistory.* mapreduce.jvm.* mapreduce.map.cpu.vcores
      mapreduce.map.java.opts mapreduce.map.log.level mapreduce.map.memory.mb
      mapreduce.map.node-label-expression mapreduce.map.output.* mapreduce.map.skip.*
      mapreduce.map.sort.spill.percent mapreduce.output.* mapreduce.outputcommitter.*
      mapreduce.reduce.cpu.vcores mapreduce.reduce.input.buffer.percent mapreduce.reduce.java.opts
      mapreduce.reduce.log.level mapreduce.reduce.markreset.buffer.percent
      mapreduce.reduce.memory.mb mapreduce.reduce.merge.inmem.threshold
      mapreduce.reduce.node-label-expression mapreduce.reduce.shuffle.connect.timeout
      mapreduce.reduce.shuffle.fetch.* mapreduce.reduce.shuffle.input.buffer.percent
      mapreduce.reduce.shuffle.memory.limit.percent mapreduce.reduce.shuffle.merge.percent
      mapreduce.reduce.skip.* mapreduce.shuffle.connection-keep-alive.*
      mapreduce.shuffle.listen.queue.size mapreduce.shuffle.max.* mapreduce.shuffle.pathcache.*
      mapreduce.shuffle.port mapreduce.shuffle.ssl.* mapreduce.shuffle.transfer.buffer.size
      mapreduce.shuffle.transferTo.allowed mapreduce.task.combine.progress.records
      mapreduce.task.exit.* mapreduce.task.files.preserve.failedtasks mapreduce.task.io.sort.*
      mapreduce.task.local-fs.write-limit.bytes mapreduce.task.merge.progress.records
      mapreduce.task.ping-for-liveliness-check.enabled mapreduce.task.profile
      mapreduce.task.profile.* mapreduce.task.skip.start.attempts
      mapreduce.task.spill.files.count.limit mapreduce.task.stuck.timeout-ms
      mapreduce.task.userlog.limit.kb yarn.acl.* yarn.admin.acl
      yarn.app.attempt.diagnostics.limit.kc yarn.app.mapreduce.am.admin-command-opts
      yarn.app.mapreduce.am.admin.user.env yarn.app.mapreduce.am.command-opts
      yarn.app.mapreduce.am.container.*
      yarn.app.mapreduce.am.containerlauncher.threadpool-initial-size yarn.app.mapreduce.am.env
      yarn.app.mapreduce.am.hard-kill-timeout-ms yarn.app.mapreduce.am.job.client.port-range
      yarn.app.mapreduce.am.job.committer.* yarn.app.mapreduce.am.job.task.listener.thread-count
      yarn.app.mapreduce.am.log.level yarn.app.mapreduce.am.resource.*
      yarn.app.mapreduce.am.scheduler.heartbeat.interval-ms yarn.app.mapreduce.am.staging-dir
      yarn.app.mapreduce.am.staging-dir.erasurecoding.enabled yarn.app.mapreduce.am.webapp.*
      yarn.app.mapreduce.client-am.* yarn.app.mapreduce.client.* yarn.app.mapreduce.shuffle.*
      yarn.app.mapreduce.task.container.log.backups yarn.application.classpath yarn.apps.*
      yarn.authorization-provider yarn.client.* yarn.cluster.max-application-priority
      yarn.dispatcher.* yarn.fail-fast yarn.federation.* yarn.fs-store.file.replication yarn.http.*
      yarn.intermediate-data-encryption.enable yarn.ipc.* yarn.is.minicluster
      yarn.log-aggregation-enable yarn.log-aggregation-status.time-out.ms yarn.log-aggregation.*
      yarn.log.* yarn.minicluster.* yarn.node-attribute.* yarn.node-labels.* yarn.nodemanager.*
      yarn.registry.class yarn.resource-types yarn.resourcemanager.*
      yarn.rm.system-metrics-publisher.emit-container-events yarn.router.* yarn.scheduler.*
      yarn.sharedcache.* yarn.system-metrics-publisher.enabled yarn.timeline-service.*
      yarn.tracking.url.generator yarn.web-proxy.* yarn.webapp.* yarn.workflow-id.tag-prefix
      """;

  private HadoopConfigKeys() {}
}
