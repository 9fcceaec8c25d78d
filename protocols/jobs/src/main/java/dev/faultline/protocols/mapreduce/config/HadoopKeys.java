package dev.faultline.protocols.mapreduce.config;

/** The keys of MapReduce and YARN, separated by white space. */
final class HadoopKeys {
  /** From mapred-default.xml and yarn-default.xml of Hadoop 3.5.0. */
  static final String ALL =
      """
      mapreduce.admin.user.env mapreduce.am.max-attempts mapreduce.app-submission.cross-platform
      mapreduce.application.classpath mapreduce.application.framework.path
      mapreduce.client.completion.pollinterval mapreduce.client.libjars.wildcard
      mapreduce.client.output.filter mapreduce.client.progressmonitor.pollinterval
      mapreduce.client.submit.file.replication mapreduce.cluster.acls.enabled
      mapreduce.cluster.local.dir mapreduce.fileoutputcommitter.algorithm.version
      mapreduce.fileoutputcommitter.task.cleanup.enabled mapreduce.framework.name
      mapreduce.ifile.readahead mapreduce.ifile.readahead.bytes
      mapreduce.input.fileinputformat.list-status.num-threads
      mapreduce.input.fileinputformat.split.minsize mapreduce.input.lineinputformat.linespermap
      mapreduce.job.acl-modify-job mapreduce.job.acl-view-job mapreduce.job.am.node-label-expression
      mapreduce.job.cache.limit.max-resources mapreduce.job.cache.limit.max-resources-mb
      mapreduce.job.cache.limit.max-single-resource-mb mapreduce.job.classloader
      mapreduce.job.classloader.system.classes mapreduce.job.committer.setup.cleanup.needed
      mapreduce.job.complete.cancel.delegation.tokens mapreduce.job.counters.max
      mapreduce.job.dfs.storage.capacity.kill-limit-exceed mapreduce.job.emit-timeline-data
      mapreduce.job.encrypted-intermediate-data
      mapreduce.job.encrypted-intermediate-data-key-size-bits
      mapreduce.job.encrypted-intermediate-data.buffer.kb
      mapreduce.job.end-notification.custom-notifier-class
      mapreduce.job.end-notification.max.attempts mapreduce.job.end-notification.max.retry.interval
      mapreduce.job.end-notification.retry.attempts mapreduce.job.end-notification.retry.interval
      mapreduce.job.end-notification.url mapreduce.job.finish-when-all-reducers-done
      mapreduce.job.hdfs-servers mapreduce.job.heap.memory-mb.ratio
      mapreduce.job.local-fs.single-disk-limit.bytes
      mapreduce.job.local-fs.single-disk-limit.check.interval-ms
      mapreduce.job.local-fs.single-disk-limit.check.kill-limit-exceed
      mapreduce.job.log4j-properties-file mapreduce.job.map.output.collector.class
      mapreduce.job.maps mapreduce.job.max.map mapreduce.job.max.split.locations
      mapreduce.job.maxtaskfailures.per.tracker mapreduce.job.name
      mapreduce.job.node-label-expression mapreduce.job.queuename mapreduce.job.redacted-properties
      mapreduce.job.reduce.shuffle.consumer.plugin.class
      mapreduce.job.reduce.slowstart.completedmaps mapreduce.job.reducer.preempt.delay.sec
      mapreduce.job.reducer.unconditional-preempt.delay.sec mapreduce.job.running.map.limit
      mapreduce.job.running.reduce.limit mapreduce.job.send-token-conf
      mapreduce.job.sharedcache.mode mapreduce.job.skip.outdir mapreduce.job.split.metainfo.maxsize
      mapreduce.job.tags mapreduce.job.token.tracking.ids mapreduce.job.token.tracking.ids.enabled
      mapreduce.job.ubertask.enable mapreduce.job.ubertask.maxbytes mapreduce.job.ubertask.maxmaps
      mapreduce.job.ubertask.maxreduces mapreduce.jobhistory.* mapreduce.jvm.add-opens-as-default
      mapreduce.jvm.system-properties-to-log mapreduce.map.cpu.vcores mapreduce.map.java.opts
      mapreduce.map.log.level mapreduce.map.maxattempts mapreduce.map.memory.mb
      mapreduce.map.node-label-expression mapreduce.map.output.compress
      mapreduce.map.output.compress.codec mapreduce.map.skip.maxrecords
      mapreduce.map.skip.proc-count.auto-incr mapreduce.map.sort.spill.percent
      mapreduce.output.fileoutputformat.compress mapreduce.output.fileoutputformat.compress.codec
      mapreduce.output.fileoutputformat.compress.type mapreduce.outputcommitter.factory.class
      mapreduce.outputcommitter.factory.scheme.abfs mapreduce.outputcommitter.factory.scheme.gs
      mapreduce.outputcommitter.factory.scheme.s3a mapreduce.reduce.cpu.vcores
      mapreduce.reduce.input.buffer.percent mapreduce.reduce.java.opts mapreduce.reduce.log.level
      mapreduce.reduce.markreset.buffer.percent mapreduce.reduce.maxattempts
      mapreduce.reduce.memory.mb mapreduce.reduce.merge.inmem.threshold
      mapreduce.reduce.node-label-expression mapreduce.reduce.shuffle.connect.timeout
      mapreduce.reduce.shuffle.fetch.retry.enabled mapreduce.reduce.shuffle.fetch.retry.interval-ms
      mapreduce.reduce.shuffle.fetch.retry.timeout-ms mapreduce.reduce.shuffle.input.buffer.percent
      mapreduce.reduce.shuffle.memory.limit.percent mapreduce.reduce.shuffle.merge.percent
      mapreduce.reduce.shuffle.parallelcopies mapreduce.reduce.shuffle.read.timeout
      mapreduce.reduce.shuffle.retry-delay.max.ms mapreduce.reduce.skip.maxgroups
      mapreduce.reduce.skip.proc-count.auto-incr mapreduce.shuffle.connection-keep-alive.enable
      mapreduce.shuffle.connection-keep-alive.timeout mapreduce.shuffle.listen.queue.size
      mapreduce.shuffle.max.connections mapreduce.shuffle.max.threads
      mapreduce.shuffle.pathcache.concurrency-level
      mapreduce.shuffle.pathcache.expire-after-access-minutes mapreduce.shuffle.pathcache.max-weight
      mapreduce.shuffle.port mapreduce.shuffle.ssl.enabled mapreduce.shuffle.ssl.file.buffer.size
      mapreduce.shuffle.transfer.buffer.size mapreduce.shuffle.transferTo.allowed
      mapreduce.task.combine.progress.records mapreduce.task.exit.timeout
      mapreduce.task.exit.timeout.check-interval-ms mapreduce.task.files.preserve.failedtasks
      mapreduce.task.io.sort.* mapreduce.task.local-fs.write-limit.bytes
      mapreduce.task.merge.progress.records mapreduce.task.ping-for-liveliness-check.enabled
      mapreduce.task.profile mapreduce.task.profile.map.params mapreduce.task.profile.maps
      mapreduce.task.profile.params mapreduce.task.profile.reduce.params
      mapreduce.task.profile.reduces mapreduce.task.skip.start.attempts
      mapreduce.task.spill.files.count.limit mapreduce.task.stuck.timeout-ms mapreduce.task.timeout
      mapreduce.task.userlog.limit.kb yarn.acl.enable yarn.acl.reservation-enable yarn.admin.acl
      yarn.am.liveness-monitor.expiry-interval-ms yarn.app.attempt.diagnostics.limit.kc
      yarn.app.mapreduce.am.admin-command-opts yarn.app.mapreduce.am.admin.user.env
      yarn.app.mapreduce.am.command-opts yarn.app.mapreduce.am.container.log.backups
      yarn.app.mapreduce.am.container.log.limit.kb
      yarn.app.mapreduce.am.containerlauncher.threadpool-initial-size yarn.app.mapreduce.am.env
      yarn.app.mapreduce.am.hard-kill-timeout-ms yarn.app.mapreduce.am.job.client.port-range
      yarn.app.mapreduce.am.job.committer.cancel-timeout
      yarn.app.mapreduce.am.job.committer.commit-window
      yarn.app.mapreduce.am.job.task.listener.thread-count yarn.app.mapreduce.am.log.level
      yarn.app.mapreduce.am.resource.cpu-vcores yarn.app.mapreduce.am.resource.mb
      yarn.app.mapreduce.am.scheduler.heartbeat.interval-ms yarn.app.mapreduce.am.staging-dir
      yarn.app.mapreduce.am.staging-dir.erasurecoding.enabled
      yarn.app.mapreduce.am.webapp.https.client.auth yarn.app.mapreduce.am.webapp.https.enabled
      yarn.app.mapreduce.am.webapp.port-range yarn.app.mapreduce.client-am.ipc.max-retries
      yarn.app.mapreduce.client-am.ipc.max-retries-on-timeouts
      yarn.app.mapreduce.client.job.max-retries yarn.app.mapreduce.client.job.retry-interval
      yarn.app.mapreduce.client.max-retries yarn.app.mapreduce.shuffle.log.backups
      yarn.app.mapreduce.shuffle.log.limit.kb yarn.app.mapreduce.shuffle.log.separate
      yarn.app.mapreduce.task.container.log.backups yarn.application.classpath
      yarn.apps.cache.enable yarn.apps.cache.expire yarn.apps.cache.size yarn.authorization-provider
      yarn.client.application-client-protocol.poll-interval-ms
      yarn.client.application-client-protocol.poll-timeout-ms yarn.client.failover-max-attempts
      yarn.client.failover-no-ha-proxy-provider yarn.client.failover-proxy-provider
      yarn.client.failover-retries yarn.client.failover-retries-on-socket-timeouts
      yarn.client.failover-sleep-base-ms yarn.client.failover-sleep-max-ms
      yarn.client.load.resource-types.from-server yarn.client.max-cached-nodemanagers-proxies
      yarn.client.nodemanager-client-async.thread-pool-max-size
      yarn.client.nodemanager-connect.max-wait-ms yarn.client.nodemanager-connect.retry-interval-ms
      yarn.cluster.max-application-priority yarn.dispatcher.cpu-monitor.samples-per-min
      yarn.dispatcher.drain-events.timeout yarn.dispatcher.print-events-info.threshold
      yarn.dispatcher.print-thread-pool.core-pool-size
      yarn.dispatcher.print-thread-pool.keep-alive-time
      yarn.dispatcher.print-thread-pool.maximum-pool-size yarn.fail-fast yarn.federation.*
      yarn.fs-store.file.replication yarn.http.policy yarn.http.rmwebapp.custom.dao.classes
      yarn.http.rmwebapp.custom.unwrapped.dao.classes yarn.http.rmwebapp.external.classes
      yarn.http.rmwebapp.scheduler.page.class yarn.intermediate-data-encryption.enable
      yarn.ipc.client.factory.class yarn.ipc.record.factory.class yarn.ipc.rpc.class
      yarn.ipc.server.factory.class yarn.is.minicluster yarn.log-aggregation-enable
      yarn.log-aggregation-status.time-out.ms yarn.log-aggregation.debug.filesize
      yarn.log-aggregation.enable-local-cleanup yarn.log-aggregation.file-controller.TFile.class
      yarn.log-aggregation.file-formats yarn.log-aggregation.retain-check-interval-seconds
      yarn.log-aggregation.retain-seconds yarn.log.server.url yarn.log.server.web-service.url
      yarn.minicluster.control-resource-monitoring yarn.minicluster.fixed.ports
      yarn.minicluster.use-rpc yarn.minicluster.yarn.nodemanager.resource.memory-mb
      yarn.nm.liveness-monitor.expiry-interval-ms yarn.node-attribute.fs-store.impl.class
      yarn.node-attribute.fs-store.root-dir yarn.node-labels.configuration-type
      yarn.node-labels.enabled yarn.node-labels.exclusive-enforced-partitions
      yarn.node-labels.fs-store.impl.class yarn.node-labels.fs-store.root-dir yarn.nodemanager.*
      yarn.registry.class yarn.resource-types yarn.resourcemanager.*
      yarn.rm.system-metrics-publisher.emit-container-events yarn.router.* yarn.scheduler.*
      yarn.sharedcache.* yarn.system-metrics-publisher.enabled yarn.timeline-service.*
      yarn.tracking.url.generator yarn.web-proxy.address yarn.web-proxy.bind-host
      yarn.web-proxy.keytab yarn.web-proxy.principal yarn.webapp.api-service.enable
      yarn.webapp.custom.webservice.class yarn.webapp.enable-rest-app-submissions
      yarn.webapp.filter-entity-list-by-user yarn.webapp.filter-invalid-xml-chars
      yarn.webapp.scheduler-ui.enable yarn.webapp.scheduler-ui.read-only.enable
      yarn.webapp.scheduler-ui.war-file-path yarn.webapp.ui1.tools.enable yarn.webapp.ui2.enable
      yarn.webapp.ui2.war-file-path yarn.webapp.xfs-filter.enabled yarn.workflow-id.tag-prefix
      """;

  private HadoopKeys() {}
}
