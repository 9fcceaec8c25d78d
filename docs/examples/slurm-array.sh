#!/usr/bin/env bash
# Submits a campaign to Slurm as an array of sixteen shards, and a job that merges them.
# Run it in the unpacked distribution, on a file system that the compute nodes share.
set -euo pipefail

shards=16
seeds=${SEEDS:-100000}
base=${BASE_SEED:-run-$(date +%s)} # chosen once, because all shards need the same
resources=(--cpus-per-task=2 --mem=4G --time=2:00:00)

# If no shard started, the merge would otherwise report the previous campaign.
rm -rf faultline-out/parts

array=$(sbatch --parsable --job-name=faultline-shard --array="1-$shards" "${resources[@]}" \
  --wrap="./faultline fuzz raft/calm --seeds $seeds --base-seed $base --shard \$SLURM_ARRAY_TASK_ID/$shards")

# With afterany, the merge also reports shards that failed. --parsable may append ";cluster".
sbatch --job-name=faultline-merge --dependency="afterany:${array%%;*}" "${resources[@]}" \
  --wrap="./faultline merge faultline-out/parts"
