// The search of the table of services, and the rows that it finds as a CSV file.
(function () {
  'use strict';
  var services = document.getElementById('services');
  if (!services) { return; }
  var search = services.querySelector('input');
  var rows = Array.from(services.querySelectorAll('tbody tr'));

  function cells(row) {
    return Array.from(row.cells, function (cell) { return cell.textContent.replace(/\s/g, ' '); });
  }

  function found() {
    return rows.filter(function (row) { return !row.hidden; });
  }

  search.addEventListener('input', function () {
    var words = search.value.toLowerCase().split(/\s+/).filter(Boolean);
    rows.forEach(function (row) {
      var text = cells(row).join(' ').toLowerCase();
      row.hidden = !words.every(function (word) { return text.includes(word); });
    });
    var status = services.querySelector('[role=status]');
    status.textContent = !words.length ? '' : found().length ? found().length + ' found' : 'Nothing found. ' + status.dataset.scope;
  });
  services.querySelector('.controls').append(Charts.download('services.csv', 'text/csv', function () {
    return Charts.csv(cells(services.querySelector('thead tr')), found().map(cells));
  }));
})();
