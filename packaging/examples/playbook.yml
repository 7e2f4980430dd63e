# Takes blank Debian hosts to a pair with a witness, and applies appliance.json. See operating/automation.md.
# The inventory has the groups `nodes` (two hosts) and `witness` (one), and each host has `ha_address`.
# Variables: ha_package (the .deb), and from a vault ha_secret and ha_admin_password.
- name: HaAppliance
  hosts: nodes:witness
  become: true
  gather_facts: false
  vars:
    ha_name: lb
    ha_virtual_ip: 192.168.1.100/24
  tasks:
    - name: Copy the package
      ansible.builtin.copy:
        src: "{{ ha_package }}"
        dest: "/root/ha-appliance/"
        mode: "0600"

    - name: Install HAProxy
      ansible.builtin.apt:
        name: haproxy
      when: "'nodes' in group_names"

    - name: Install HaAppliance
      ansible.builtin.apt:
        deb: "/root/ha-appliance/{{ ha_package | basename }}"

    - name: Store the secrets
      ansible.builtin.copy:
        content: "{{ item.value }}"
        dest: "/root/ha-appliance/{{ item.key }}"
        mode: "0600"
      loop: "{{ {'setup-secret': ha_secret, 'admin-password': ha_admin_password} | dict2items }}"
      when: "'nodes' in group_names or item.key == 'setup-secret'"
      no_log: true

    - name: Set up the cluster
      ansible.builtin.command: >-
        ha-agent setup --json --timeout 300 --secret-file /root/ha-appliance/setup-secret
        --name {{ ha_name }} --address {{ ha_virtual_ip }} --service haproxy
        {% for host in groups.nodes %} --peer {{ host }}={{ hostvars[host].ha_address }} {% endfor %}
        {% for host in groups.witness | default([]) %} --witness {{ host }}={{ hostvars[host].ha_address }} {% endfor %}
      register: cluster
      changed_when: cluster.rc == 0 and (cluster.stdout | from_json).changed

- name: The appliance
  hosts: nodes
  become: true
  gather_facts: false
  tasks:
    - name: Apply the document
      ansible.builtin.command:
        cmd: >-
          ha-agent apply - --exit-code {{ '--dry-run' if ansible_check_mode else '' }}
          {{ '--yes' if ha_confirm | default(false) | bool else '' }}
        stdin: "{{ lookup('file', 'appliance.json') | string }}"
        chdir: /root/ha-appliance
      run_once: true
      check_mode: false
      register: applied
      changed_when: applied.rc == 5
      failed_when: applied.rc not in [0, 5]
