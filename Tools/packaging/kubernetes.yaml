# One Althing node. See Sources/Manual/Operators/RunInAContainer.md.
apiVersion: v1
kind: Service
metadata:
  name: althing
spec:
  type: LoadBalancer
  # Preserves the peers' addresses, by which the node limits connections.
  externalTrafficPolicy: Local
  selector: { app: althing }
  ports:
    - { name: p2p, port: 26656, protocol: TCP }
    - { name: discovery, port: 26656, protocol: UDP }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: althing
spec:
  serviceName: althing
  replicas: 1
  # The default policy never replaces a failing pod, so a corrected image or setting would not apply.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: althing }
  template:
    metadata:
      labels: { app: althing }
    spec:
      automountServiceAccountToken: false
      # Service links would add ALTHING_* variables, which the node reads as settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        seccompProfile: { type: RuntimeDefault }
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Otherwise every mount makes the key files readable by the group.
        fsGroupChangePolicy: OnRootMismatch
      initContainers:
        - name: init
          image: &image registry.example.org/althing:TAG
          command:
            - sh
            - -c
            - test -e genesis.json || althing init --home . --genesis /genesis/genesis.json
          securityContext: &restricted
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: home, mountPath: /var/lib/althing }
            - { name: genesis, mountPath: /genesis, readOnly: true }
      containers:
        - name: node
          image: *image
          env:
            - { name: ALTHING_P2P_ADDRESS, value: "203.0.113.7:26656" }
            - { name: ALTHING_METRICS_LISTEN, value: "0.0.0.0:9464" }
          # Without requests, the pod is the first to be evicted and the last to get CPU time.
          resources:
            requests: { cpu: "1", memory: 2Gi }
          ports:
            - { name: p2p, containerPort: 26656, protocol: TCP }
            - { name: discovery, containerPort: 26656, protocol: UDP }
            - { name: metrics, containerPort: 9464 }
          # Allows 30 minutes, because an upgrade may migrate the database.
          startupProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 180
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 30
            timeoutSeconds: 10
            failureThreshold: 5
          # No readiness probe: peers must reach a node that is syncing or stalled.
          securityContext: *restricted
          volumeMounts:
            - { name: home, mountPath: /var/lib/althing }
            - { name: backups, mountPath: /backups }
      volumes:
        - name: genesis
          configMap: { name: althing-genesis, optional: true }
  volumeClaimTemplates:
    - metadata: { name: home }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 100Gi }
    - metadata: { name: backups }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 100Gi }
