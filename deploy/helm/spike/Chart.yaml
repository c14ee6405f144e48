apiVersion: v2
name: spike
description: SPIKE, a replicated secret store for SPIFFE workloads
type: application
version: 0.5.0
appVersion: "0.5.0"
keywords: [secrets, spiffe, spire]
