# A campaign on sixteen pods, for Kubernetes 1.33 or newer. The claim "faultline" is a
# ReadWriteMany volume with the unpacked distribution and your scenarios in its root.
#
#   kubectl delete --ignore-not-found -f kubernetes-job.yaml
#   kubectl apply -f kubernetes-job.yaml
#   until kubectl get job/faultline-shards | grep -qE 'Complete|Failed'; do sleep 30; done
#   kubectl patch job/faultline-merge -p '{"spec":{"suspend":false}}'
#   until kubectl get job/faultline-merge | grep -qE 'Complete|Failed'; do sleep 10; done
#   kubectl logs job/faultline-merge
apiVersion: batch/v1
kind: Job
metadata:
  name: faultline-shards
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimitPerIndex: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: eclipse-temurin:25-jdk
          workingDir: /faultline
          env:
            - { name: SEEDS, value: "100000" }
            # Change it for each campaign, to test new seeds.
            - { name: BASE_SEED, value: first }
          # Kubernetes counts from 0, and --shard from 1.
          command:
            - bash
            - -c
            - |
              let shard=JOB_COMPLETION_INDEX+1
              ./faultline fuzz raft/calm --seeds "$SEEDS" --base-seed "$BASE_SEED" --shard "$shard/16"
          resources:
            requests: { cpu: "2", memory: 4Gi }
            limits: { cpu: "2", memory: 4Gi }
          volumeMounts:
            - { name: faultline, mountPath: /faultline }
      volumes:
        - name: faultline
          persistentVolumeClaim: { claimName: faultline }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: faultline-merge
spec:
  suspend: true
  # The exit code is the verdict, so a retry would not change it.
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: merge
          image: eclipse-temurin:25-jdk
          workingDir: /faultline
          # Parts that passed are removed, or a later campaign whose shards never start would pass.
          command:
            - bash
            - -c
            - ./faultline merge faultline-out/parts && rm -rf faultline-out/parts
          resources:
            requests: { cpu: "2", memory: 4Gi }
            limits: { cpu: "2", memory: 4Gi }
          volumeMounts:
            - { name: faultline, mountPath: /faultline }
      volumes:
        - name: faultline
          persistentVolumeClaim: { claimName: faultline }
